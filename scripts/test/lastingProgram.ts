/** A program that says when it has started, and when it was stopped. It gives up after 20 seconds. */
import * as Main from "@rookery/cluster/programs/Main"
import { Console, Effect } from "effect"

Main.run(
  Effect.andThen(Console.log("started"), Effect.onInterrupt(Effect.sleep("20 seconds"), () => Console.log("stopped")))
)
