/** The two pictures of a profile, with a way to replace and remove each. A new picture shows while it is sent. */
import { type ReactNode, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { Icon } from "../parts/Icon.tsx"
import { Menu, MenuButton } from "../parts/MenuButton.tsx"
import { say } from "../parts/Messages.tsx"
import { FilePicture, PictureDrop } from "../parts/PictureDrop.tsx"
import { reasonOf } from "../parts/ReasonOf.ts"
import { useWords } from "../words/Words.ts"
import { type OwnAccount, useChangeOwn, useSaveOwn } from "./useOwnAccount.ts"

type Which = "avatar" | "header"

const isSet = (address: string): boolean => !address.endsWith("/missing.svg") && !address.includes("/avatars/default/")

const OnePicture = ({ own, which }: { readonly own: OwnAccount; readonly which: Which }): ReactNode => {
  const words = useWords()
  const texts = words.preferences.profile
  const api = useApi()
  const save = useSaveOwn()
  const change = useChangeOwn()
  const [sent, setSent] = useState<File>()
  const send = ([file]: ReadonlyArray<File>): void => {
    setSent(file)
    save({ [which]: file }).catch((error: unknown) => say(reasonOf(error) ?? words.notDone))
      .finally(() => setSent(undefined))
  }
  const remove = (): void => void change(() => api.v1.profile[which].remove()).catch(() => say(words.notDone))
  const label = which === "avatar" ? texts.picture : texts.header
  const hasPicture = isSet(own[which])
  return (
    <PictureDrop
      className={`own-${which}`}
      label={label}
      isBusy={sent !== undefined}
      isSecondary={which === "header"}
      onFiles={send}
    >
      {(choose) => (
        <>
          {sent !== undefined
            ? <FilePicture file={sent} />
            : (hasPicture || which === "avatar") && <img src={own[which]} alt="" />}
          <MenuButton
            className="button-icon button-icon-line"
            label={label}
            renderMenu={(frame) => (
              <Menu
                {...frame}
                items={[
                  { id: "choose", icon: "picture", label: texts.choosePicture, run: choose },
                  ...(hasPicture
                    ? [{
                      id: "remove",
                      icon: "trash" as const,
                      label: texts.removePicture,
                      isDangerous: true,
                      run: remove
                    }]
                    : [])
                ]}
              />
            )}
          >
            <Icon name="pencil" />
          </MenuButton>
        </>
      )}
    </PictureDrop>
  )
}

export const ProfilePictures = ({ own }: { readonly own: OwnAccount }): ReactNode => (
  <div className="own-pictures">
    <OnePicture own={own} which="header" />
    <OnePicture own={own} which="avatar" />
  </div>
)
