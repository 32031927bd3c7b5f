/** Takes out of answers what differs from run to run, and compares the rest. */

// oxlint-disable-next-line typescript/no-explicit-any -- the answer of any route
export type Json = any

export interface Answer {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  /** JSON, the lines of a text, or the size of a file. */
  readonly body: Json
}

const isId = (value: unknown): value is string => typeof value === "string" && /^\d{15,20}$/.test(value)

const nameOf = ({ content, reblog, username, account }: Json): string | undefined => {
  if (username) return `@${username}`
  if (reblog) return `repost by @${account.username} of ${nameOf(reblog)}`
  return content ? `"${content.replaceAll(/<[^<>]*>/g, "").slice(0, 30)}"` : undefined
}

/** Ids that each database counts by itself, and what depends on ids or on the moment. */
const masks: ReadonlyArray<readonly [RegExp, string]> = [
  [/\d{4}-\d\d-\d\dT[\d:.]{8,15}Z/g, "TIME"],
  [/\d\d?:\d\d(?::\d\d)?(?:\s[AP]M)?(?= UTC| GMT)/g, "TIME"],
  [/=\d{13}(?=b?; Path=)/g, "=TIME"],
  [/media\/\w\w\//g, "media/ANY/"],
  [/\b\d-[\da-f]{16}\b/g, "KEY"],
  [/avatars\/default\/\w+/g, "avatars/default/ANY"],
  [/\b(max_id|min_id|since_id|conversation_id|cursor|report|until|expires)=[\w.%-]+/g, "$1=ANY"],
  [/(?:\b\d\d?\.)?[\w-]{22,}/g, "SECRET"]
]

const isCounted = (key: string) => /^(?:id|.*_ids?|group_key|page_m.._id|code|secret|qr_code|recovery_codes)$/.test(key)

/** Returns a function that replaces the ids of accounts and posts by their names and first words. */
export const makeMapping = () => {
  const names = new Map<string, string>()
  const learn = (value: Json): void => {
    if (typeof value !== "object" || value === null) return
    const name = isId(value.id) && !names.has(value.id) ? nameOf(value) : undefined
    if (name !== undefined) names.set(value.id, `<${name}>`)
    Object.values(value).forEach(learn)
  }
  const mapText = (text: string) =>
    masks.reduce(
      // Long words and names of fields are no secrets.
      (left, [pattern, mask]) =>
        mask === "SECRET"
          ? left.replaceAll(pattern, (found) => /^[a-z_-]+$/.test(found) ? found : mask)
          : left.replaceAll(pattern, mask),
      text.replaceAll(/(?<![\w-])\d{15,20}(?![\w-])/g, (id) => names.get(id) ?? "ID")
    )
  const map = (value: Json, key: string): Json => {
    if (Array.isArray(value)) return value.map((item) => map(item, key))
    if (typeof value === "object" && value !== null) {
      return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, map(field, name)]))
    }
    if (value === null || typeof value === "boolean") return value
    if (isCounted(key) && key !== "external_id") return names.get(String(value)) ?? "ID"
    return typeof value === "string" ? mapText(value) : key.endsWith("_at") ? "TIME" : value
  }
  return (answer: Answer): Answer => {
    learn(answer.body)
    return map(answer, "")
  }
}

export interface Difference {
  /** Such as `body[].account.note`. */
  readonly path: string
  readonly one: Json
  readonly cells: Json
}

const labelOf = (item: Json): Json => item?.id?.startsWith?.("<") ? item.id : item?.name ?? item?.type ?? item

/** Compares the answer of one server with that of cells. Lists with other items are one difference. */
export const differences = (one: Json, cells: Json, path = ""): ReadonlyArray<Difference> => {
  if (JSON.stringify(one) === JSON.stringify(cells)) return []
  if (Array.isArray(one) && Array.isArray(cells)) {
    const isAligned = one.length === cells.length && one.every((item, i) => item?.id === cells[i]?.id)
    return isAligned
      ? one.flatMap((item, i) => differences(item, cells[i], `${path}[]`))
      : [{ path, one: one.map(labelOf), cells: cells.map(labelOf) }]
  }
  if ([one, cells].some((value) => typeof value !== "object" || value === null)) return [{ path, one, cells }]
  if (path === "" && one.status !== cells.status) {
    return [{ path: "status", one: [one.status, one.body?.error], cells: [cells.status, cells.body?.error] }]
  }
  return Object.keys({ ...one, ...cells }).flatMap((key) =>
    differences(one[key], cells[key], path === "" ? key : `${path}.${key}`)
  )
}

const isBlank = (value: Json): boolean =>
  typeof value === "object" && value !== null ? Object.values(value).every(isBlank) : !value

/** Whether an answer has only empty lists, zeros and the like. `{}` is how a write says that it is done. */
export const isTrivial = ({ body }: Answer): boolean =>
  typeof body === "object" && JSON.stringify(body) !== "{}" && isBlank(body)
