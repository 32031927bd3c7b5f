/** The two pictures of a profile, with a way to replace and remove each. A new picture shows while it is sent. */
import { lazy, type ReactNode, useState } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { PictureDrop } from "../media/PictureDrop.tsx"
import { openDialog } from "../parts/Dialogs.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Icon } from "../parts/Icon.tsx"
import { Menu, MenuButton } from "../parts/MenuButton.tsx"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import type { Crop } from "./CropEditor.tsx"
import { preferencesOf } from "./Texts.ts"
import { type OwnAccount, useChangeOwn, useSaveOwn } from "./useOwnAccount.ts"

type Which = "avatar" | "header"

/** The fields of a request that sets a picture. */
export type PictureFields = Partial<Record<Which, File> & Record<`${Which}_crop`, string>>

const CropEditor = lazy(() => import("./CropEditor.tsx"))

/** Opens the crop editor. `onSave` gets the fields of the request, and a picture to show while it is sent. */
export const openCropEditor = (
  title: string,
  which: Which,
  file: File,
  onSave: (fields: PictureFields, preview: string | undefined) => void
): void =>
  openDialog(title, (close) => {
    const save = (crop: Crop | undefined): void => {
      close()
      onSave({ [which]: file, ...crop && { [`${which}_crop`]: crop.part } }, crop?.preview)
    }
    return <CropEditor file={file} which={which} onSave={save} onCancel={close} />
  })

const isSet = (address: string): boolean => !address.endsWith("/missing.svg") && !address.includes("/avatars/default/")

interface AccountPicturesProps {
  readonly account: Pick<Account, Which>
  readonly save: (fields: PictureFields) => Promise<unknown>
  readonly remove: (which: Which) => Promise<unknown>
}

const OnePicture = ({ which, ...props }: AccountPicturesProps & { readonly which: Which }): ReactNode => {
  const { account } = props
  const words = useWords()
  const texts = preferencesOf(words).profile
  const label = which === "avatar" ? texts.picture : texts.header
  const [sent, setSent] = useState<{ readonly preview: string | undefined }>()
  const edit = ([file]: ReadonlyArray<File>): void =>
    openCropEditor(label, which, file!, (fields, preview) => {
      setSent({ preview })
      props.save(fields).catch((error: unknown) => say(explainFailure(error, words))).finally(() => setSent(undefined))
    })
  const remove = (): void => void props.remove(which).catch((error: unknown) => say(explainFailure(error, words)))
  const hasPicture = isSet(account[which])
  return (
    <PictureDrop
      className={`own-${which}`}
      label={label}
      isBusy={sent !== undefined}
      isSecondary={which === "header"}
      onFiles={edit}
    >
      {(choose) => (
        <>
          {sent?.preview !== undefined
            ? <img src={sent.preview} alt="" />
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
      save={save}
      remove={(which) => change(() => api.v1.profile[which].remove())}
    />
  )
}
