/** The single process of `npm run dev`. Vite serves the pages and files of the web app, so nothing is built. */
import "@rookery/cluster/programs/Threads"
import * as WebApp from "@rookery/cluster/dependencies/WebApp"
import * as Main from "@rookery/cluster/programs/Main"
import { program } from "@rookery/cluster/programs/Start"
import { Effect } from "effect"

Main.run(
  Effect.provideService(program, WebApp.Replacement, { page: async () => undefined, files: [], file: () => undefined })
)
