/**
 * Makes a profile fit into one message between datacenters. Each of its texts fits, but several that consist of
 * hundreds of the longest emoji do not fit together. Other datacenters then show the longest ones shortened.
 */
import type { ReplicatedAccount } from "./ReplicatedChange.ts"

/** Bytes of all texts together. The rest of a message's 64 kB is for names, keys and numbers. */
const bytesMax = 62 * 1024

const segmenter = new Intl.Segmenter("en", { granularity: "grapheme" })
const ellipsis = "…"

const shortened = (text: string, max: number): string => {
  if (Buffer.byteLength(text) <= max) return text
  let bytes = Buffer.byteLength(ellipsis)
  for (const { index, segment } of segmenter.segment(text)) {
    if ((bytes += Buffer.byteLength(segment)) > max) return text.slice(0, index) + ellipsis
  }
  return text
}

/** Returns the largest size to which the texts must be limited, so that they fit together. Undefined if they do. */
const limitOf = (texts: ReadonlyArray<string>): number | undefined => {
  const sizes = texts.map((text) => Buffer.byteLength(text)).toSorted((a, b) => a - b)
  let left = bytesMax
  for (const [i, size] of sizes.entries()) {
    const share = Math.floor(left / (sizes.length - i))
    if (size > share) return share
    left -= size
  }
  return undefined
}

export const fitted = (account: ReplicatedAccount): ReplicatedAccount => {
  const { displayName, fields, note, settings } = account
  const descriptions = settings === undefined ? [] : [settings.avatarDescription, settings.headerDescription]
  const max = limitOf([displayName, note, ...fields.flatMap(({ name, value }) => [name, value]), ...descriptions])
  if (max === undefined) return account
  const cut = (text: string): string => shortened(text, max)
  return {
    ...account,
    displayName: cut(displayName),
    note: cut(note),
    fields: fields.map((field) => ({ ...field, name: cut(field.name), value: cut(field.value) })),
    ...(settings === undefined ? {} : {
      settings: {
        ...settings,
        avatarDescription: cut(settings.avatarDescription),
        headerDescription: cut(settings.headerDescription)
      }
    })
  }
}
