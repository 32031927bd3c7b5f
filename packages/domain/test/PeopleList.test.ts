import { expect, test } from "vitest"
import { read, SeveralAddressColumns } from "../src/signUp/PeopleList.ts"

const shown = (text: string) => read(text).people.map(({ email, groups, name }) => [email, name, groups].join("|"))

test.each([
  ["a header", 'Email,Name,Groups\nada@x.org,Ada Birk,"5b, Chess"\n', ["ada@x.org|Ada Birk|5b, Chess"]],
  [
    "German Excel, with a title",
    "sep=;\r\nListe der 5b;;;\r\n;;;\r\nName;Vorname;E-Mail;Klasse\r\nBirk;Jürgen;j@x.org;5b\r\n;;;\r\n",
    ["j@x.org|Jürgen Birk|5b"]
  ],
  ["numbered columns", "\uFEFFGroup 1\tMail\tGroup 2\n5b\tada@x.org\tChess", ["ada@x.org||5b, Chess"]],
  ["a family name first", "姓,名,メール\n山田,花,h@x.org", ["h@x.org|山田 花|"]],
  ["a street beside the address", "Address,Email,Name\n1 Elm St,ada@x.org,Ada", ["ada@x.org|Ada|"]],
  ["an unknown heading of the address", "Name,Contact\nAda,ada@x.org", ["ada@x.org|Ada|"]],
  ["no header", "ada@x.org, Ada Birk, 5b, Chess\nbob@x.org\n", ["ada@x.org|Ada Birk|5b, Chess", "bob@x.org||"]],
  ["copied cells", "1\tAda\tBirk\tada@x.org\t5b\n2\tBob\tLund\tbob.x.org\t", [
    "ada@x.org|Ada Birk|5b",
    "bob.x.org|Bob Lund|"
  ]],
  ["spaces", "ada@x.org Ada Birk\nBob Lund bob@x.org", ["ada@x.org|Ada Birk|", "bob@x.org|Bob Lund|"]],
  [
    "the recipients of a mail",
    '"Birk, Ada" <ada@x.org>; Lund, Bob <bob@x.org>, cem@x.org,mailto:dan@x.org',
    ["ada@x.org|Birk, Ada|", "bob@x.org|Lund, Bob|", "cem@x.org||", "dan@x.org||"]
  ],
  ["lines from several sources", "a@x.org, Ada Birk, 5b\nBob <b@x.org>\nc@x.org\tLund, Cem\t6a\nd@x.org;Dan;7", [
    "a@x.org|Ada Birk|5b",
    "b@x.org|Bob|",
    "c@x.org|Lund, Cem|6a",
    "d@x.org|Dan|7"
  ]],
  ["a space in an address, which stays invalid", "a@x.org, Ada, 5b\nbob lund@x.org, Bob, 5b", [
    "a@x.org|Ada|5b",
    "bob lund@x.org|Bob|5b"
  ]],
  ["spaces beside a mail's recipients", "a@x.org Ada Birk\nb@x.org; c@x.org\nd@x.org", [
    "a@x.org|Ada Birk|",
    "b@x.org||",
    "c@x.org||",
    "d@x.org||"
  ]],
  ["formulas, which stay text", "Name,Email\n'=1+1,a@x.org\n#1 fan,b@x.org", ["a@x.org|=1+1|", "b@x.org|#1 fan|"]]
])("reads %s", (_, text, expected) => expect(shown(text)).toEqual(expected))

test("names what it leaves out", () => {
  const { ignored, people, unread } = read(
    "Email,Name,Born\na@x.org,Ada,2015\nb@x.org,Lund, Bob,2015\nc@x.org,#REF!,\n"
  )
  expect([people.length, unread.map(({ line }) => line), ignored]).toEqual([1, [3, 4], ["Born"]])
})

test("does not guess between the addresses of a pupil and a parent", () => {
  expect(() => read("Name,Pupil,Parent\nAda,a@x.org,p@x.org")).toThrow(SeveralAddressColumns)
  expect(shown("Name,Parent,Email\nAda,p@x.org,a@x.org")).toEqual(["a@x.org|Ada|"])
  expect(read("Ada,a@x.org,p@x.org").unread).toHaveLength(1)
})

test("says when only their order tells what the columns are", () => {
  const lists = ["a@x.org,Ada,5b", "Email,Name\na@x.org,Ada", "a@x.org\nBob <b@x.org>"]
  expect(lists.map((text) => read(text).isByPosition === true)).toEqual([true, false, false])
})
