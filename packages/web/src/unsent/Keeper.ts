/**
 * Keeps what somebody changes in the fields of a form, and puts it back when the form opens again. The other fields
 * follow their default values, so they never hold a value that was changed elsewhere.
 */
import { type Field, fieldsIn } from "./Fields.ts"
import { keep, watch } from "./Shared.ts"
import * as Stored from "./Stored.ts"

/** By the name of the field. `before` is the value that the person began to change. */
type Changes = Readonly<Record<string, { readonly value: string; readonly before: string }>>

interface Saved extends Stored.Entry {
  readonly changes: Changes
}

export interface Status {
  /** Whether the form has changes from an earlier time, or from another tab. */
  readonly isRestored: boolean
  /** Whether a changed field was also changed elsewhere, so that saving would replace that value. */
  readonly isOutdated: boolean
  readonly hasNoRoom: boolean
}

export interface Keeper {
  /** Fills the fields in `root`, also those that appear later, until the returned function is called. */
  readonly attach: (root: HTMLElement | null) => () => void
  readonly onChange: (event: { readonly target: EventTarget }) => void
  readonly discard: () => void
  readonly isChanged: (name: string) => boolean
  /**
   * Call it when the form is sent, and the returned function when the server has accepted it. What was typed in between
   * stays. With `clears`, the fields that were sent go back to their default values.
   */
  readonly send: () => (clears: boolean) => void
}

const without = (changes: Changes, name: string): Changes =>
  Object.fromEntries(Object.entries(changes).filter(([other]) => other !== name))

/** Without a key, as for a visitor, the changes last only while the form does. */
export const makeKeeper = (key: string | undefined, onStatus: (status: Status) => void): Keeper => {
  let root: HTMLElement | undefined
  let changes: Changes = {}
  /** When these values come back from the server, nobody else has changed them. */
  let lastSent: Changes = {}
  let [isRestored, hasNoRoom, isFilling] = [false, false, false]
  const initials = new WeakMap<Element, string>()

  const fields = (): ReadonlyArray<Field> => root === undefined ? [] : fieldsIn(root)
  const put = (field: Field, value: string): void => {
    isFilling = true
    if (field.value() !== value) field.fill(value)
    isFilling = false
  }
  const report = (): void => {
    isRestored &&= Object.keys(changes).length > 0
    const isOutdated = fields().some(({ initial, name }) =>
      name in changes && ![changes[name]!.before, changes[name]!.value, lastSent[name]?.value].includes(initial())
    )
    onStatus({ isRestored, isOutdated, hasNoRoom })
  }
  const store = (next: Changes): void => {
    changes = next
    const saved = Object.keys(next).length === 0 ? undefined : { changes, at: Date.now() }
    hasNoRoom = key !== undefined && !keep(key, saved, show)
  }
  /** Looks after the fields that are new, or whose default value is. */
  const follow = (): void => {
    for (const field of fields()) {
      const [known, initial] = [initials.get(field.controls[0]!), field.initial()]
      if (known === initial) continue
      initials.set(field.controls[0]!, initial)
      if (!field.isChoice && changes[field.name]?.value === initial) store(without(changes, field.name))
      if (known !== undefined || field.name in changes) put(field, changes[field.name]?.value ?? initial)
    }
    report()
  }
  const refill = (before: Changes): void => {
    for (const field of fields()) {
      if (field.name in before || field.name in changes) put(field, changes[field.name]?.value ?? field.initial())
    }
    // Filling a choice clicks it, which a component cannot tell from the person's own choice.
    if (Object.keys(before).length > 0 && Object.keys(changes).length === 0) {
      root?.dispatchEvent(new Event("reset", { bubbles: true }))
    }
    follow()
  }
  const show = (saved: Saved | undefined): void => {
    const before = changes
    changes = saved?.changes ?? {}
    isRestored ||= JSON.stringify(changes) !== JSON.stringify(before)
    // During an effect or an event, React would not render between two fields.
    queueMicrotask(() => refill(before))
  }
  /** What is stored is newer than what a closed form knows. */
  const catchUp = (): void => {
    if (key !== undefined && !hasNoRoom) show(Stored.load<Saved>(localStorage, key))
  }

  return {
    attach: (element) => {
      root = element!
      const observer = new MutationObserver(follow)
      const attributeFilter = ["value", "checked"]
      observer.observe(root, { subtree: true, childList: true, characterData: true, attributeFilter })
      const unwatch = key === undefined ? undefined : watch(key, show)
      catchUp()
      return () => {
        root = undefined
        observer.disconnect()
        unwatch?.()
      }
    },
    onChange: ({ target }) => {
      const field = isFilling ? undefined : fields().find(({ controls }) => controls.some((one) => one === target))
      if (field === undefined) return
      const [{ name }, value, initial] = [field, field.value(), field.initial()]
      const change = { value, before: changes[name]?.before ?? initial }
      // A choice is kept even if it equals the default, since another choice may have moved the default.
      store(value === initial && !field.isChoice ? without(changes, name) : { ...changes, [name]: change })
      report()
    },
    discard: () => {
      const before = changes
      store({})
      queueMicrotask(() => refill(before))
    },
    isChanged: (name) => name in changes,
    send: () => {
      const sent = changes
      return (clears) => {
        const isOpen = root !== undefined
        const known = changes
        if (!isOpen && key !== undefined) changes = Stored.load<Saved>(localStorage, key)?.changes ?? {}
        const left = Object.entries(changes).flatMap(([name, { before, value }]) => {
          const start = sent[name]?.value
          if (value === start) return []
          // Somebody who goes on typing in a form for new things has begun the next one.
          const isNext = clears && before === "" && start !== undefined && value.startsWith(start)
          return [[name, { before, value: isNext ? value.slice(start.length) : value }] as const]
        })
        lastSent = sent
        isRestored = false
        store(Object.fromEntries(left))
        // A hidden page still has its fields, and fills them when it shows again.
        if (!isOpen) changes = clears ? known : {}
        else refill(clears ? sent : {})
      }
    }
  }
}
