/** The two pictures of a profile, with a way to replace and remove each. A new picture shows while it is sent. */
import { type ChangeEvent, type ReactNode, useRef, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { Icon } from "../parts/Icon.tsx"
import { Menu, MenuButton } from "../parts/MenuButton.tsx"
import { say } from "../parts/Messages.tsx"
import { reasonOf } from "../parts/ReasonOf.ts"
import { useWords } from "../words/Words.ts"
import { type OwnAccount, useChangeOwn, useSaveOwn } from "./useOwnAccount.ts"

type Which = "avatar" | "header"

/** The types that the server accepts. */
export const pictureTypes = "image/jpeg,image/png,image/gif,image/webp,image/avif"

const isSet = (address: string): boolean => !address.endsWith("/missing.svg") && !address.includes("/avatars/default/")

const OnePicture = ({ own, which }: { readonly own: OwnAccount; readonly which: Which }): ReactNode => {
  const words = useWords()
  const texts = words.preferences.profile
  const api = useApi()
  const save = useSaveOwn()
  const change = useChangeOwn()
  const input = useRef<HTMLInputElement>(null)
  const [preview, setPreview] = useState<string>()
  const choose = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const [file] = target.files ?? []
    if (file === undefined) return
    const address = URL.createObjectURL(file)
    setPreview(address)
    save({ [which]: file }).catch((error: unknown) => say(reasonOf(error) ?? words.notDone)).finally(() => {
      setPreview(undefined)
      URL.revokeObjectURL(address)
      target.value = ""
    })
  }
  const remove = (): void => void change(() => api.v1.profile[which].remove()).catch(() => say(words.notDone))
  const label = which === "avatar" ? texts.picture : texts.header
  const hasPicture = isSet(own[which])
  return (
    <div className={`own-${which}`} aria-busy={preview !== undefined}>
      {(hasPicture || preview !== undefined || which === "avatar") && <img src={preview ?? own[which]} alt="" />}
      <input ref={input} type="file" accept={pictureTypes} hidden onChange={choose} aria-label={label} />
      <MenuButton
        className="button-icon button-icon-line"
        label={label}
        renderMenu={(frame) => (
          <Menu
            {...frame}
            items={[
              { id: "choose", icon: "picture", label: texts.choosePicture, run: () => input.current!.click() },
              ...(hasPicture
                ? [{ id: "remove", icon: "trash" as const, label: texts.removePicture, isDangerous: true, run: remove }]
                : [])
            ]}
          />
        )}
      >
        <Icon name="pencil" />
      </MenuButton>
    </div>
  )
}

export const ProfilePictures = ({ own }: { readonly own: OwnAccount }): ReactNode => (
  <div className="own-pictures">
    <OnePicture own={own} which="header" />
    <OnePicture own={own} which="avatar" />
  </div>
)
