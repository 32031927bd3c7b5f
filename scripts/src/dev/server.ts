/** The single process of `npm run dev`. Vite serves the pages and files of the web app, so nothing is built. */
import "@rookery/cluster/internal/programs/Threads"
import * as WebApp from "@rookery/cluster/internal/dependencies/WebApp"
import * as Main from "@rookery/cluster/internal/programs/Main"
import { program } from "@rookery/cluster/internal/programs/Start"
import { Effect } from "effect"

Main.run(
  Effect.provideService(program, WebApp.Replacement, { page: async () => undefined, files: [], file: () => undefined })
)
