/**
 * Makes a profile fit into one message between datacenters. Only texts with hundreds of the longest emoji do
 * not fit. Other datacenters show them shortened.
 */
import type { ReplicatedAccount } from "./ReplicatedChange.ts"
import { shortened } from "./Shortened.ts"

/** Bytes of all texts together. The rest of a message's 64 kB is for names, keys and numbers. */
const bytesMax = 62 * 1024

/** Returns the largest size to which the texts must be limited, so that they fit. Undefined if they do. */
const limitOf = (texts: ReadonlyArray<string>, room: number): number | undefined => {
  const sizes = texts.map((text) => Buffer.byteLength(text)).toSorted((a, b) => a - b)
  let left = room
  for (const [i, size] of sizes.entries()) {
    const share = Math.floor(left / (sizes.length - i))
    if (size > share) return share
    left -= size
  }
  return undefined
}

export const fitted = (account: ReplicatedAccount): ReplicatedAccount => {
  const { custom = "", displayName, fields, note, settings } = account
  const descriptions = settings === undefined ? [] : [settings.avatarDescription, settings.headerDescription]
  const texts = [displayName, note, ...fields.flatMap(({ name, value }) => [name, value]), ...descriptions]
  // Custom fields cannot be shortened.
  const max = limitOf(texts, bytesMax - Buffer.byteLength(custom))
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
