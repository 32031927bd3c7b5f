/** Fails for a form or text field that would lose what somebody has typed. */
import { assert, it } from "@effect/vitest"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"

const root = join(import.meta.dirname, "../src")
const sources = globSync("**/*.tsx", { cwd: root }).map((file) => ({
  file,
  text: readFileSync(join(root, file), "utf8")
}))

const draft = "is a part of a draft, which useDraft keeps"
const search = "only searches"

/** The files with a plain `<form>`, or with a text field that `KeptForm` cannot keep, and why that is right. */
const exceptions = {
  "admin/Navigation.tsx": search,
  "audience/NarrowForm.tsx": "cannot be undone, so nothing may be chosen at first",
  "cluster/PostWay.tsx": search,
  "community/admin/NewEmoji.tsx": "names files, which the storage cannot hold",
  "conversations/MessageForm.tsx": draft,
  "groups/manage/DeleteDialog.tsx": "asks for the name as a confirmation",
  "media/PictureDetails.tsx": draft,
  "polls/PollFields.tsx": draft,
  "polls/PollView.tsx": "is a vote, which stays on the screen if it fails",
  "search/GroupSearch.tsx": search,
  "search/SearchBox.tsx": search,
  "search/SearchPage.tsx": search,
  "settings/CropEditor.tsx": "crops a file, which the storage cannot hold",
  "settings/account/DeleteAccount.tsx": "has only a password",
  "settings/account/Password.tsx": "has only passwords",
  "signUp/list/InviteListSection.tsx": "keeps its list with useKept, and its form has only the expiry",
  "unsent/KeptForm.tsx": "is the mechanism",
  "write/Choices.tsx": draft,
  "write/Composer.tsx": draft,
  "write/PartFields.tsx": draft,
  "write/TextBox.tsx": draft,
  "write/WriteBox.tsx": draft
}

/** The attributes of each field that takes text. */
const textFields = (text: string) =>
  text.split(/<(?:input|textarea|TextField)\s/).slice(1).map((rest) => rest.slice(0, rest.indexOf("/>")))
    .filter((tag) => !/type="(?:checkbox|radio|file|hidden|range|search|password)"/.test(tag))

const isLost = (tag: string) => /\bvalue=/.test(tag) || !/\bname=|\{\.\.\./.test(tag)

it("keeps the input of every form: use KeptForm, and give text fields a name and a defaultValue", () => {
  const others = sources.filter(({ text }) => /<form\s/.test(text) || textFields(text).some(isLost))
  assert.sameMembers(others.map(({ file }) => file), Object.keys(exceptions))
})

it("resets the choices that a form holds in its state: give its KeptForm an onReset", () => {
  const hasChoiceInState = /\bname=[^<]*?\s(?:checked|isOn)=|<RuleChoices [^>]*onChange/
  const forms = sources.filter(({ text }) => text.includes("<KeptForm") && hasChoiceInState.test(text))
  assert.isNotEmpty(forms)
  assert.deepStrictEqual(forms.filter(({ text }) => !text.includes("onReset=")).map(({ file }) => file), [])
})
