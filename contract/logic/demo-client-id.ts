/** The client id of the demo's producer and consumers. */
export const DEMO_CLIENT_ID = 'shop-demo'
