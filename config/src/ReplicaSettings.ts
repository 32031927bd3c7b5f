/** Settings of read replicas. */
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import { Result } from "effect"
import type { Setting } from "./Setting.ts"

const example = "postgres://user:password@standby:5432/rookery"
const replicasMax = 16

/** A URL with several hosts has commas. So a comma separates URLs only at the end of one, or before the next scheme. */
const split = (text: string): Array<string> =>
  text.split(/\s|,(?=\s|$|postgres(?:ql)?:\/\/)/).filter((item) => item !== "")

const databaseReplicaUrls: Setting<ReadonlyArray<string>> = {
  name: "DATABASE_REPLICA_URLS",
  doc: "URLs of streaming standbys of DATABASE_URL. They take heavy reads off the primary",
  isSecret: true,
  fallback: [],
  allowed: `up to ${replicasMax} different addresses such as ${example}, with spaces between them`,
  read: (text) => {
    const urls = split(text)
    const isValid = urls.length <= replicasMax && new Set(urls).size === urls.length &&
      urls.every((item) => Result.isSuccess(PostgresUrl.parse(item)))
    return isValid ? urls : undefined
  },
  show: () => ""
}

export const replicas = { databaseReplicaUrls }
