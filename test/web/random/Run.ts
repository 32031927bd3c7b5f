/**
 * Plays stories in random order, with random choices. After each step, both windows must soon show what a freshly
 * loaded tab shows, and a scrolled window must have kept its place.
 */
import { inject } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import type { Page } from "playwright-core"
import type { Site } from "../Site.ts"
import { type Cast, makeCast } from "./Cast.ts"
import { type Rows, scrollSomewhere } from "./Places.ts"
import { limits, openWindows, pathOf, reload, type Window } from "./Windows.ts"

export interface Stage extends Cast {
  readonly random: Seeded.Seeded
  /** The window in which the viewer acts. */
  readonly page: Page
  /** Opens one of these pages in that window, as a link does. */
  readonly open: (...paths: ReadonlyArray<string>) => Promise<void>
  /** The same for the other window. */
  readonly watch: (...paths: ReadonlyArray<string>) => Promise<void>
  readonly step: (name: string, act: () => Promise<unknown>, within?: keyof typeof limits) => Promise<void>
  /**
   * A step during which the other window is always scrolled. `act` gets the texts of the rows around its place. On each
   * page, one such step of the story must leave a row on the screen, so that the place can be checked.
   */
  readonly scrolledStep: (name: string, act: (rows: Rows) => Promise<unknown>) => Promise<void>
}

export type Story = (stage: Stage) => Promise<void>

const followLink = ({ page }: Window, path: string) =>
  page.evaluate(`{
    const link = Object.assign(document.createElement("a"), { href: ${JSON.stringify(path)} })
    document.body.append(link)
    link.click()
    link.remove()
  }`)

/** The share of stories after which a window goes back to a page that the app has kept. */
const backShare = 0.3

/** The share of steps during which the watching window is scrolled. */
const scrolledShare = 0.25

/** Returns what the windows showed wrongly. If there is any, or a step fails, it prints the seed and all steps. */
export const play = async (
  site: Site,
  seed: number,
  stories: Readonly<Record<string, Story>>,
  last: Readonly<Record<string, Story>>
): Promise<Array<string>> => {
  const random = Seeded.make(seed)
  const cast = await makeCast(site)
  const { close, compare, passTime, problems, windows } = await openWindows(site, cast.bob.name)
  const [log, faults]: Array<Array<string>> = [[], []]
  /** How many pages each window can go back. */
  const depths = new Map(windows.map((window) => [window, 0]))
  const printSteps = (): void =>
    console.log([`Steps of ROOKERY_SEED=${inject("oracleSeed")}, run ${seed}:`, ...log.splice(0)].join("\n"))
  let title = ""
  const step = async (name: string, act: () => Promise<unknown>, limit: number, some = windows): Promise<void> => {
    log.push(`${title}: ${name}`)
    await act()
    for (const { lines, window } of await compare(limit, some)) {
      faults.push(`${title}: after "${name}", window ${window.name} is wrong at ${pathOf(window)}`)
      log.push(`  WRONG in window ${window.name} at ${pathOf(window)}`, ...lines.map((line) => `    ${line}`))
      printSteps()
      await reload(window)
    }
  }
  /** By story and page: whether one of its scrolled steps has compared a row's offsets. */
  const checked = new Map<string, boolean>()
  /** Wraps an act in a check that the window keeps its place. */
  const keepingPlace =
    (window: Window, choices: Seeded.Seeded, act: (rows: Rows) => Promise<unknown>, needsRow = false) => async () => {
      const where = `${title}: window ${window.name} at ${pathOf(window)}`
      const { check, rows, text } = await scrollSomewhere(window, choices, needsRow)
      log.push(`  window ${window.name} ${text}`)
      await act(rows)
      const { isChecked, jump } = await check(passTime)
      if (needsRow) checked.set(where, isChecked || checked.get(where) === true)
      if (jump === undefined) return
      faults.push(`${where} lost its place`)
      log.push(`  JUMPED: ${jump}`)
      printSteps()
    }
  const openIn = (window: Window, choices: Seeded.Seeded) => async (...paths: ReadonlyArray<string>) => {
    const path = choices.pick(paths)
    // An open chat adds the ids of its people to its address.
    if (path === pathOf(window).replace(/\?people=.*/, "")) return
    depths.set(window, depths.get(window) + 1)
    await step(`window ${window.name} opens ${path}`, () => followLink(window, path), limits.minute, [window])
  }
  const tell = async ([name, story]: readonly [string, Story], mayScroll = true): Promise<void> => {
    title = name
    const choices = random.fork()
    const [acting, watching] = Seeded.shuffled(choices, windows)
    await story({
      ...cast,
      random: choices,
      page: acting.page,
      open: openIn(acting, choices),
      watch: openIn(watching, choices),
      step: (text, act, within = "seconds") =>
        step(
          text,
          mayScroll && choices.chance(scrolledShare) ? keepingPlace(watching, choices, act) : act,
          limits[within]
        ),
      scrolledStep: (text, act) => step(text, keepingPlace(watching, choices, act, true), limits.minute)
    })
  }
  let hasPassed = false
  try {
    for (const story of Seeded.shuffled(random, Object.entries(stories))) {
      await tell(story)
      const window = random.pick(windows)
      if (!random.chance(backShare) || depths.get(window) === 0) continue
      depths.set(window, depths.get(window) - 1)
      await step(`window ${window.name} goes back`, () => window.page.goBack(), limits.minute, [window])
    }
    for (const story of Object.entries(last)) await tell(story, false)
    for (const [where, isChecked] of checked) if (!isChecked) faults.push(`${where} had no row to check its place by`)
    faults.push(...problems.filter((text) => text.startsWith("error:")))
    hasPassed = faults.length === 0
    return faults
  } finally {
    if (!hasPassed) printSteps()
    await close()
  }
}
