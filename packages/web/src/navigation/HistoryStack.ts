/**
 * Keeps the browser's history in step with the app: one entry for each page, and above the current page one for each
 * open overlay. So Back closes the topmost overlay. An overlay's entry goes when the overlay does, and never lies
 * between two pages.
 *
 * Browsers move through the history asynchronously. What the app asks for meanwhile waits until the browser has
 * arrived.
 */
import { randomKey } from "../RandomKey.ts"

interface State {
  /** Identifies the visit of a page. The entries of its overlays have the same key. */
  readonly key: string
  /** Whether the app started here. Going back would leave it. */
  readonly isFirst?: boolean
  /** How many entries this one is above its page. */
  readonly depth?: number
}

type History = Pick<globalThis.History, "go" | "pushState" | "replaceState" | "state">

interface Overlay {
  readonly close: () => void
}

/** A browser says nothing if it cannot move, for example because it has dropped the entry. */
const moveMillisMax = 3_000

export class HistoryStack {
  /** The key of the last page that was a dialog. The next page takes its entry, as it takes an overlay's. */
  dialogKey: string | undefined
  readonly #history: History
  readonly #onPage: () => void
  readonly #overlays: Array<Overlay> = []
  #key: string
  /** Set while the browser is on its way to the entry that the app has asked for. */
  #moving: ReturnType<typeof setTimeout> | undefined
  /** The change of page that waits for that. A later one replaces it. */
  #waiting: (() => void) | undefined
  /** The current page's next address. */
  #address: string | undefined

  /** `onPage` runs when another page has become the current one. */
  constructor(history: History, onPage: () => void) {
    this.#history = history
    this.#onPage = onPage
    this.#key = this.#state().key
    // A reload keeps the entries of overlays, but not the overlays.
    this.#settleSoon()
  }

  get key(): string {
    return this.#key
  }

  /** Gives an overlay an entry, until the returned function is called. Back and a change of page call `close`. */
  addOverlay(close: () => void): () => void {
    const overlay = { close }
    this.#overlays.push(overlay)
    this.#settleSoon()
    return () => {
      const at = this.#overlays.indexOf(overlay)
      if (at !== -1) this.#overlays.splice(at, 1)
      this.#settleSoon()
    }
  }

  /** Closes all overlays but the lowest `kept`, from the top. */
  closeOverlays(kept = 0): void {
    for (const { close } of this.#overlays.splice(kept).toReversed()) close()
    this.#settleSoon()
  }

  /** Opens a page. With `replace`, it takes the entry of the current page. */
  open(address: string, replace: boolean): void {
    const replacesPage = replace || this.dialogKey === this.#key
    // Taking the entry of the lowest overlay saves a move, so a link in a menu opens at once.
    this.#fromDepth(replacesPage ? 0 : 1, () => {
      const { depth = 0, isFirst = false } = this.#state()
      const state: State = { key: randomKey(), isFirst: replacesPage && isFirst }
      if (replacesPage || depth > 0) this.#history.replaceState(state, "", address)
      else this.#history.pushState(state, "", address)
      this.#show(state.key)
    })
  }

  /** Changes the address of the current page, which stays the same visit. That waits until its overlays have closed. */
  setAddress(address: string): void {
    this.#address = address
    this.#settleSoon()
  }

  /** Closes the current page: goes back, or to `start` if the app started here. */
  leave(start: string): void {
    const key = this.#key
    this.#fromDepth(0, () => {
      // A second press on a close button must not close the page below too.
      if (this.#key !== key) return
      if (this.#state().isFirst === true) this.open(start, true)
      else this.#move(-1)
    })
  }

  /** Calls `load` when no overlay's entry is left. Removing one later would cancel the loading of another document. */
  unload(load: () => void): void {
    this.#fromDepth(0, load)
  }

  /** Call this when the browser has moved to another entry. */
  arrived(): void {
    const wasAsked = this.#moving !== undefined
    clearTimeout(this.#moving)
    this.#moving = undefined
    const { depth = 0, key } = this.#state()
    if (key !== this.#key) {
      this.closeOverlays()
      this.#show(key)
    } else if (!wasAsked) {
      this.closeOverlays(depth)
    }
    const waiting = this.#waiting
    this.#waiting = undefined
    waiting?.()
    this.#settleSoon()
  }

  #state(): State {
    if (this.#history.state === null) {
      this.#history.replaceState({ key: randomKey(), isFirst: true } satisfies State, "")
    }
    return this.#history.state as State
  }

  #show(key: string): void {
    this.#key = key
    this.#address = undefined
    this.#onPage()
  }

  /** Closes the overlays, and runs `act` as soon as the current entry is at most `depthMax` above its page. */
  #fromDepth(depthMax: number, act: () => void): void {
    this.closeOverlays()
    const { depth = 0 } = this.#state()
    if (this.#moving === undefined && depth <= depthMax) return act()
    this.#waiting = () => this.#fromDepth(depthMax, act)
    if (this.#moving === undefined) this.#move(-depth)
  }

  #move(by: number): void {
    this.#moving = setTimeout(() => {
      this.#history.replaceState({ ...this.#state(), depth: 0 } satisfies State, "")
      this.arrived()
    }, moveMillisMax)
    this.#history.go(by)
  }

  /**
   * Adds or removes entries until each overlay has one. It runs late, so that a dialog takes over the entry of the menu
   * that opened it.
   */
  #settleSoon(): void {
    queueMicrotask(() => {
      if (this.#moving !== undefined) return
      const state = this.#state()
      const [depth, wanted] = [state.depth ?? 0, this.#overlays.length]
      if (depth > wanted) this.#move(wanted - depth)
      if (depth === 0 && this.#address !== undefined) {
        this.#history.replaceState(state, "", this.#address)
        this.#show(state.key)
      }
      for (let next = depth + 1; next <= wanted; next++) {
        this.#history.pushState({ ...state, depth: next } satisfies State, "")
      }
    })
  }
}
