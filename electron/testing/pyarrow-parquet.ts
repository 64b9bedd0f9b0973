import { gunzipSync } from 'node:zlib'

/**
 * Returns a Parquet file that pyarrow wrote, and that DuckDB cannot write. The DOUBLE `f` is 1, NaN and 2, and its
 * statistics leave out the NaN. The DECIMAL(50,2) `d` is always 1.5.
 */
export function createPyarrowParquet(): Buffer {
  const base64 = `
    H4sIAAAAAAACAwtwDDIUZRM1ETWJAVIMYMwiyiAkI8HBAAEOMNYHezEGDSyigoJAio0RxoXQP+phCoFGNjECEbr5ogxYwDQcwkCbSVKP
    4iY0OeIFRVkkbUwZJNiKkzNScxNFWRhEuVSZJBjTGET5RLVEgawUVS6gb1J0YkAkUIcYm6SMpI4ag4wol6QqG4MkUK0oUFBsDyMQqXHY
    kBSokjLAsGIQZWKw0WSTVGNgA4qDTOaDmpwCNvkbExCpHWG0oXl4YnGO2CYWMTY1DiDFoKFQkFhUWJpaoptcUKCbWFSUX65QllpUnJmf
    p2BkrmegZyCpI8PAAEQMYcBoCQAmOwAvKEAGewIAAA==
  `
  return gunzipSync(Buffer.from(base64, 'base64'))
}
