/**
 * Icons of the Phosphor set. They are decoration: the text beside them, or the label of their button, says what they
 * mean.
 */
import repostFill from "@phosphor-icons/core/assets/bold/repeat-bold.svg?raw"
import bookmarkFill from "@phosphor-icons/core/assets/fill/bookmark-simple-fill.svg?raw"
import heartFill from "@phosphor-icons/core/assets/fill/heart-fill.svg?raw"
import arrowLeft from "@phosphor-icons/core/assets/regular/arrow-left.svg?raw"
import arrowRight from "@phosphor-icons/core/assets/regular/arrow-right.svg?raw"
import bellSlash from "@phosphor-icons/core/assets/regular/bell-slash.svg?raw"
import bell from "@phosphor-icons/core/assets/regular/bell.svg?raw"
import bookmark from "@phosphor-icons/core/assets/regular/bookmark-simple.svg?raw"
import caretRight from "@phosphor-icons/core/assets/regular/caret-right.svg?raw"
import chart from "@phosphor-icons/core/assets/regular/chart-bar-horizontal.svg?raw"
import chat from "@phosphor-icons/core/assets/regular/chat-circle.svg?raw"
import check from "@phosphor-icons/core/assets/regular/check.svg?raw"
import compass from "@phosphor-icons/core/assets/regular/compass.svg?raw"
import more from "@phosphor-icons/core/assets/regular/dots-three.svg?raw"
import envelope from "@phosphor-icons/core/assets/regular/envelope-simple.svg?raw"
import feather from "@phosphor-icons/core/assets/regular/feather.svg?raw"
import flag from "@phosphor-icons/core/assets/regular/flag.svg?raw"
import gear from "@phosphor-icons/core/assets/regular/gear.svg?raw"
import hash from "@phosphor-icons/core/assets/regular/hash.svg?raw"
import heart from "@phosphor-icons/core/assets/regular/heart.svg?raw"
import house from "@phosphor-icons/core/assets/regular/house.svg?raw"
import picture from "@phosphor-icons/core/assets/regular/image-square.svg?raw"
import info from "@phosphor-icons/core/assets/regular/info.svg?raw"
import link from "@phosphor-icons/core/assets/regular/link.svg?raw"
import list from "@phosphor-icons/core/assets/regular/list-bullets.svg?raw"
import lock from "@phosphor-icons/core/assets/regular/lock-simple.svg?raw"
import search from "@phosphor-icons/core/assets/regular/magnifying-glass.svg?raw"
import megaphone from "@phosphor-icons/core/assets/regular/megaphone.svg?raw"
import minus from "@phosphor-icons/core/assets/regular/minus-circle.svg?raw"
import pencil from "@phosphor-icons/core/assets/regular/pencil-simple.svg?raw"
import plus from "@phosphor-icons/core/assets/regular/plus.svg?raw"
import prohibit from "@phosphor-icons/core/assets/regular/prohibit.svg?raw"
import pin from "@phosphor-icons/core/assets/regular/push-pin.svg?raw"
import question from "@phosphor-icons/core/assets/regular/question.svg?raw"
import quotes from "@phosphor-icons/core/assets/regular/quotes.svg?raw"
import repost from "@phosphor-icons/core/assets/regular/repeat.svg?raw"
import shield from "@phosphor-icons/core/assets/regular/shield.svg?raw"
import signIn from "@phosphor-icons/core/assets/regular/sign-in.svg?raw"
import signOut from "@phosphor-icons/core/assets/regular/sign-out.svg?raw"
import trash from "@phosphor-icons/core/assets/regular/trash.svg?raw"
import userPlus from "@phosphor-icons/core/assets/regular/user-plus.svg?raw"
import user from "@phosphor-icons/core/assets/regular/user.svg?raw"
import users from "@phosphor-icons/core/assets/regular/users-three.svg?raw"
import x from "@phosphor-icons/core/assets/regular/x.svg?raw"
import type { ReactNode } from "react"

const icons = {
  arrowLeft,
  arrowRight,
  bell,
  bellSlash,
  bookmark,
  bookmarkFill,
  caretRight,
  chart,
  chat,
  check,
  compass,
  envelope,
  feather,
  flag,
  gear,
  hash,
  heart,
  heartFill,
  house,
  info,
  link,
  list,
  lock,
  megaphone,
  minus,
  more,
  pencil,
  picture,
  pin,
  plus,
  prohibit,
  question,
  quotes,
  repost,
  repostFill,
  search,
  shield,
  signIn,
  signOut,
  trash,
  user,
  userPlus,
  users,
  x
}

export type IconName = keyof typeof icons

/** Returns what is between the `<svg>` tags. */
const contentOf = (svg: string): string => svg.slice(svg.indexOf(">") + 1, svg.lastIndexOf("<"))

export const Drawing = ({ svg }: { readonly svg: string }): ReactNode => (
  <svg
    className="icon"
    viewBox="0 0 256 256"
    fill="currentColor"
    aria-hidden="true"
    dangerouslySetInnerHTML={{ __html: contentOf(svg) }}
  />
)

export const Icon = ({ name }: { readonly name: IconName }): ReactNode => <Drawing svg={icons[name]} />
