/**
 * The journey of two new people in Debian's Firefox, over WebDriver BiDi. It has an earlier Playwright of its own: 1.66
 * opens no profile without `emulation.setMediaFeaturesOverride`, which Firefox ESR 153 lacks.
 */
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect } from "effect"
import type { Browser } from "playwright-core"
import { firefox } from "playwright-for-firefox"
import { describeJourney } from "./Journey.ts"
import { useSite } from "./Site.ts"

const browser = Effect.flatMap(requireServer("firefox-esr"), ({ env, file }) =>
  Effect.acquireRelease(
    Effect.promise(async () =>
      await firefox.launch({
        channel: "moz-firefox",
        executablePath: file,
        env: { ...process.env, ...env }
      }) as unknown as Browser
    ),
    (running) => Effect.promise(() => running.close())
  ))

describeJourney(useSite({ isStory: true, browser }))
