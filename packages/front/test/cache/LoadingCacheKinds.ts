/** The kinds of keys that a LoadingCache can have. */
import * as SlotAllocator from "@rookery/domain/structures/SlotAllocator"

export type Row = string

/** Uses the tests' numbers as ids. */
const ofNumberedIds = (): SlotAllocator.SlotAllocator<number> => {
  const slots = SlotAllocator.ofIds()
  return { ...slots, get: (key) => slots.get(BigInt(key)), allocate: (key) => slots.allocate(BigInt(key)) }
}

export const kinds = [{ kind: "any", slots: SlotAllocator.ofAny<number> }, { kind: "ids", slots: ofNumberedIds }]
