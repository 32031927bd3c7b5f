/** The scenarios for what release 0.10 added to avatars and headers. */
import { twoColours } from "../../cluster/Pictures.ts"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  crops: async ({ signUp }) => {
    const cleo = await signUp("cleo")
    const file = new Blob([await twoColours()])
    const send = (step: string, name: "avatar" | "header", crop: string) => {
      const form = new FormData()
      form.set(name, file)
      form.set(`${name}_crop`, crop)
      return cleo(step, "PATCH v1/accounts/update_credentials", form)
    }
    await send("avatar", "avatar", "0,0,0.5,1")
    await send("header", "header", "0,0,1,0.5")
    await send("outside the picture", "avatar", "0.75,0,0.5,1")
    await send("no numbers", "avatar", "left")
  }
}
