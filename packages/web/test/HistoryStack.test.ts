/** Tests pages and overlays against a model of the browser's history, which moves only when the test lets it. */
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { HistoryStack } from "../src/navigation/HistoryStack.ts"

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }))
afterEach(() => void vi.useRealTimers())

const makeTab = () => {
  const entries = [{ address: "/first", state: null as unknown }]
  const moves: Array<number> = []
  const open: Array<string> = []
  let at = 0
  const history = {
    get state() {
      return entries[at]!.state
    },
    go: (by = 0) => void moves.push(by),
    pushState: (state: unknown, _: string, address?: string | URL | null) => {
      entries.splice(at + 1, Infinity, { address: String(address ?? entries[at]!.address), state })
      at++
    },
    replaceState: (state: unknown, _: string, address?: string | URL | null) => {
      entries[at] = { address: String(address ?? entries[at]!.address), state }
    }
  }
  const tab = {
    entries,
    open,
    stack: new HistoryStack(history, () => {}),
    /** The addresses that Back leads through, up to the current one. */
    trail: () => entries.slice(0, at + 1).map(({ address }) => address),
    /** Lets the browser make all moves that were asked for. */
    rest: async () => {
      for (await Promise.resolve(); moves.length > 0; await Promise.resolve()) {
        const to = at + moves.shift()!
        if (entries[to] === undefined) continue
        at = to
        tab.stack.arrived()
      }
    },
    press: (by: number) => (history.go(by), tab.rest()),
    reload: () => {
      open.length = 0
      tab.stack = new HistoryStack(history, () => {})
      return tab.rest()
    },
    show: (name: string) => {
      const close = () => {
        if (open.includes(name)) open.splice(open.indexOf(name), 1)
        remove()
      }
      const remove = tab.stack.addOverlay(close)
      open.push(name)
      return close
    },
    dropOldest: () => (entries.shift(), at--)
  }
  return tab
}

const onSecondPage = async (...overlays: ReadonlyArray<string>) => {
  const tab = makeTab()
  tab.stack.open("/second", false)
  const closers = overlays.map(tab.show)
  await tab.rest()
  return { tab, closers }
}

test("Back closes overlays from the top, and then leaves the page", async () => {
  const { tab } = await onSecondPage("dialog", "menu")
  await tab.press(-1)
  expect([tab.open, tab.trail().at(-1)]).toEqual([["dialog"], "/second"])
  await tab.press(-1)
  expect([tab.open, tab.trail()]).toEqual([[], ["/first", "/second"]])
  await tab.press(-1)
  expect(tab.trail()).toEqual(["/first"])
})

test("a jump to another page closes all overlays", async () => {
  const { tab } = await onSecondPage("dialog", "menu")
  await tab.press(-3)
  expect([tab.open, tab.trail()]).toEqual([[], ["/first"]])
})

test("neither closing, Forward nor a reload leaves the reader on the entry of a closed overlay", async () => {
  const { closers, tab } = await onSecondPage("viewer")
  closers[0]!()
  await tab.rest()
  expect(tab.trail()).toEqual(["/first", "/second"])
  await tab.press(1)
  expect(tab.trail()).toEqual(["/first", "/second"])
  tab.show("viewer")
  await tab.rest()
  await tab.reload()
  expect(tab.trail()).toEqual(["/first", "/second"])
})

test("a link in a menu opens at once, in the menu's entry", async () => {
  const { closers, tab } = await onSecondPage("menu")
  closers[0]!()
  tab.stack.open("/third", false)
  expect(tab.trail()).toEqual(["/first", "/second", "/third"])
  await tab.rest()
  expect(tab.trail()).toEqual(["/first", "/second", "/third"])
})

test("what the app asks for while the browser moves happens afterwards", async () => {
  const { closers, tab } = await onSecondPage("question")
  closers[0]!()
  await Promise.resolve()
  tab.stack.open("/instead", true)
  await tab.rest()
  expect(tab.trail()).toEqual(["/first", "/instead"])
})

test("closing a page twice goes back once, and never out of the app", async () => {
  const { tab } = await onSecondPage()
  tab.stack.open("/third", false)
  tab.stack.leave("/")
  tab.stack.leave("/")
  await tab.rest()
  expect(tab.trail()).toEqual(["/first", "/second"])
  await tab.press(-1)
  tab.show("menu")
  await tab.rest()
  tab.stack.leave("/")
  await tab.rest()
  expect(tab.trail()).toEqual(["/"])
})

test("a page that a dialog links to takes the dialog's entry", async () => {
  const { tab } = await onSecondPage("emoji")
  tab.stack.dialogKey = tab.stack.key
  tab.stack.open("/drafts", false)
  await tab.rest()
  expect([tab.open, tab.trail()]).toEqual([[], ["/first", "/drafts"]])
})

test("another document loads only after the entry of the menu is gone", async () => {
  const { tab } = await onSecondPage("menu")
  const trails: Array<Array<string>> = []
  tab.stack.unload(() => trails.push(tab.trail()))
  await tab.rest()
  expect(trails).toEqual([["/first", "/second"]])
})

test("links still work if the browser cannot go back", async () => {
  const tab = makeTab()
  const close = tab.show("viewer")
  await tab.rest()
  tab.dropOldest()
  close()
  await tab.rest()
  tab.stack.open("/second", false)
  vi.runAllTimers()
  expect(tab.trail()).toEqual(["/first", "/second"])
})

test("a new address waits for the page's overlays, and is dropped with the page", async () => {
  const tab = makeTab()
  const close = tab.show("menu")
  await tab.rest()
  tab.stack.setAddress("/first?people=1")
  await tab.rest()
  expect(tab.open).toEqual(["menu"])
  close()
  await tab.rest()
  expect(tab.trail()).toEqual(["/first?people=1"])

  tab.show("menu")
  await tab.rest()
  tab.stack.setAddress("/first?people=2")
  tab.stack.open("/second", false)
  await tab.rest()
  expect(tab.trail()).toEqual(["/first?people=1", "/second"])
})
