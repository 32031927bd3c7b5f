/** Tells the operator what a rejoin has done, and whether the datacenters agree now. */
import type { Summary } from "@rookery/datacenters/rejoin/Rejoin"
import { count } from "../Figures.ts"

type Names = ReadonlyArray<string>

export const ofChanges = (summary: Summary): ReadonlyArray<string> => [
  `accounts: ${count(summary.accountsRecovered)} recovered, ${count(summary.accountsDeleted)} deleted again`,
  `posts: ${count(summary.postsRecovered)} recovered, ${count(summary.postsLost)} lost, ${
    count(summary.postsDeleted)
  } deleted again`,
  `edits: ${count(summary.editsRecovered)} recovered, ${count(summary.editsLost)} lost`,
  ...(summary.accountsRecovered > 0
    ? ['people without a password need a link from "rookery accounts password NAME"']
    : [])
]

export const ofUnasked = (unasked: Names, command = "datacenters rejoin"): ReadonlyArray<string> =>
  unasked.length === 0 ? [] : [
    `the rejoin is not complete: ${unasked.join(", ")} may know later changes, so deleted posts may be back here. ` +
    `When they run, stop the runners and fronts here and run "rookery ${command}" again`
  ]

const ofBehind = (behind: Names): ReadonlyArray<string> =>
  behind.length === 0 ? [] : [
    `the datacenters do not agree yet: ${behind.join(", ")} rejoined without this one. ` +
    'When it runs, stop them one by one and run "rookery datacenters rejoin" there again'
  ]

export const ofDatacenter = (result: Summary & { readonly unasked: Names; readonly behind: Names }): string => {
  const open = [...ofUnasked(result.unasked), ...ofBehind(result.behind)]
  return [
    ...ofChanges(result),
    ...open,
    open.length === 0
      ? "this datacenter has rejoined: start its runners and fronts"
      : "start the runners and fronts of this datacenter"
  ].join("\n")
}
