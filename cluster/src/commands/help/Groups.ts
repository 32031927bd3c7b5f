/** The headings of the help, and the commands under each. Everyday commands come first. */
export const groups: Readonly<Record<string, ReadonlyArray<string>>> = {
  "Everyday": ["start", "demo", "install", "doctor", "status", "accounts", "config"],
  "Backups": ["backup", "backups", "restore", "bring-back", "recovered", "site"],
  "Moderation": ["reports", "posts", "blocks", "erasure"],
  "Apps and imports": ["apps", "webhooks", "import", "export", "import-graph", "graph"],
  "Maintenance": ["database", "migrate", "media", "archive", "secrets", "counters", "timeline", "author", "clock"],
  "Clusters": ["runner", "front", "cluster", "datacenters", "shards", "degrade"]
}
