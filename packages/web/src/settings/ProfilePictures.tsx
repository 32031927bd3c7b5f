/** The two pictures of a profile, with a way to replace and remove each. A new picture shows while it is sent. */
import { type ReactNode, useState } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { FilePicture, PictureDrop } from "../media/PictureDrop.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Icon } from "../parts/Icon.tsx"
import { Menu, MenuButton } from "../parts/MenuButton.tsx"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { preferencesOf } from "./Texts.ts"
import { type OwnAccount, useChangeOwn, useSaveOwn } from "./useOwnAccount.ts"

type Which = "avatar" | "header"

const isSet = (address: string): boolean => !address.endsWith("/missing.svg") && !address.includes("/avatars/default/")

interface AccountPicturesProps {
  readonly account: Pick<Account, Which>
  readonly save: (which: Which, file: File) => Promise<unknown>
  readonly remove: (which: Which) => Promise<unknown>
}

const OnePicture = ({ which, ...props }: AccountPicturesProps & { readonly which: Which }): ReactNode => {
  const { account } = props
  const words = useWords()
  const texts = preferencesOf(words).profile
  const [sent, setSent] = useState<File>()
  const send = ([file]: ReadonlyArray<File>): void => {
    setSent(file)
    props.save(which, file!).catch((error: unknown) => say(explainFailure(error, words)))
      .finally(() => setSent(undefined))
  }
  const remove = (): void => void props.remove(which).catch((error: unknown) => say(explainFailure(error, words)))
  const label = which === "avatar" ? texts.picture : texts.header
  const hasPicture = isSet(account[which])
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
            : (hasPicture || which === "avatar") && <img src={account[which]} alt="" />}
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

export const AccountPictures = (props: AccountPicturesProps): ReactNode => (
  <div className="own-pictures">
    <OnePicture {...props} which="header" />
    <OnePicture {...props} which="avatar" />
  </div>
)

export const ProfilePictures = ({ own }: { readonly own: OwnAccount }): ReactNode => {
  const api = useApi()
  const save = useSaveOwn()
  const change = useChangeOwn()
  return (
    <AccountPictures
      account={own}
      save={(which, file) => save({ [which]: file })}
      remove={(which) => change(() => api.v1.profile[which].remove())}
    />
  )
}
