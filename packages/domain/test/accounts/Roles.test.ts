import { assert, it } from "@effect/vitest"
import * as Roles from "../../src/accounts/Roles.ts"

/** For a moderator, an admin and an owner: the initials of the roles for which `may` holds. */
const table = (may: (actor: Roles.Role, other: Roles.Role) => boolean) =>
  Roles.all.slice(1).map((actor) => Roles.all.filter((other) => may(actor, other)).map((role) => role[0]).join(""))

it("nobody acts on a higher role, or gives one", () => {
  assert.deepStrictEqual(table(Roles.mayActOn), ["nm", "nma", "nmao"])
  assert.deepStrictEqual(table(Roles.maySanction), ["n", "nm", "nma"])
  assert.deepStrictEqual(table(Roles.mayLift), ["n", "nma", "nmao"])
  assert.deepStrictEqual(table((actor, target) => Roles.mayAppoint(actor, target, "none")), ["", "nm", "nma"])
  assert.deepStrictEqual(table((actor, wanted) => Roles.mayAppoint(actor, "none", wanted)), ["", "nm", "nmao"])
  assert.deepStrictEqual(table((actor, wanted) => Roles.mayAppoint(actor, "self", wanted)), ["", "nm", "nmao"])
})
