version: 2
updates:
  - package-ecosystem: npm
    directories: [/, /scripts/node-runtime]
    schedule:
      interval: weekly
    # A release that was taken over is usually withdrawn within days. Security updates do not wait.
    cooldown:
      default-days: 7
    groups:
      small-updates:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
