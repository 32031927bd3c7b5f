/** The top of a group's page: what it is, and what the viewer can do there. */
import { lazy, type ReactNode } from "react"
import { Name } from "../community/CustomEmoji.tsx"
import { withEmoji } from "../community/EmojiHtml.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { Icon } from "../parts/Icon.tsx"
import { MenuButton } from "../parts/MenuButton.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { directionOfHtml } from "../posts/Direction.ts"
import { useWords } from "../words/Words.ts"
import { Choices } from "./Choices.tsx"
import { type Group, isMember, moderates, pathOfGroup } from "./Group.ts"
import { StateNote } from "./GroupRow.tsx"
import { JoinButton } from "./JoinButton.tsx"
import { useGroupTexts } from "./Texts.ts"

const GroupMenu = lazy(() => import("./GroupMenu.tsx"))

const Buttons = ({ group }: { readonly group: Group }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const round = (label: string) => ({ className: "button-icon button-icon-line", "aria-label": label, title: label })
  const choose = (): void => openDialog(texts.choices, () => <Choices id={group.id} />)
  return (
    <div className="profile-buttons">
      <MenuButton
        className="button-icon button-icon-line"
        label={words.relations.options(nameOf(group))}
        renderMenu={(frame) => <GroupMenu {...frame} group={group} />}
      >
        <Icon name="more" />
      </MenuButton>
      {isMember(group) && (
        <button type="button" {...round(texts.choices)} onClick={choose}>
          <Icon name={group.membership?.notify ? "bell" : "bellSlash"} />
        </button>
      )}
      {moderates(group) && <a className="button" href={`${pathOfGroup(group)}/manage`}>{texts.manage}</a>}
      <JoinButton group={group} isMain />
    </div>
  )
}

export const GroupCard = ({ group }: { readonly group: Group }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const { acct, avatar, emojis, followersCount, header, joining, note, rules, visibility } = group
  return (
    <section className="profile group">
      {!header.endsWith("/missing.svg") && <img className="profile-header" src={header} alt="" />}
      <div className="profile-top">
        <img className="avatar profile-avatar" src={avatar} width={88} height={88} alt="" />
        <Buttons group={group} />
      </div>
      <h1 dir="auto">
        <bdi>
          <Name account={group} />
        </bdi>
      </h1>
      <p className="handle">
        <bdi>@{acct}</bdi>
      </p>
      <StateNote group={group} />
      {note !== "" && (
        <div
          className="post-text"
          dir={directionOfHtml(note)}
          dangerouslySetInnerHTML={{ __html: withEmoji(note, emojis) }}
        />
      )}
      <p className="profile-counts quiet">
        <span className="group-kind">
          <Icon name={visibility === "private" ? "lock" : "users"} />
          {texts.visibility[visibility]}
        </span>
        <span>{texts.memberCount(followersCount)}</span>
        <span>{texts.joining[joining]}</span>
      </p>
      {rules !== "" && (
        <details className="group-rules" open={!isMember(group)}>
          <summary>{words.rules}</summary>
          <p dir="auto">{rules}</p>
        </details>
      )}
    </section>
  )
}
