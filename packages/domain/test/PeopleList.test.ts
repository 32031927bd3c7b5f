import { expect, test } from "vitest"
import { lacksAddresses, read } from "../src/signUp/list/PeopleList.ts"

const shown = (...given: Parameters<typeof read>) =>
  read(...given).people.map(({ email, groups, name }) => [email, name, groups].join("|"))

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

test.each([
  ["Student Name,DOB,Student Email", "Ada Birk,04/03/2015,a@x.org"],
  ["Nom;Prénom;Né(e) le;Adresse e-mail", "Birk;Ada;04/03/2015;a@x.org"],
  ["Pupil's name,Password,School email", "Ada Birk,Sunshine,a@x.org"],
  ["School Name,Parent Name,Parent Email,Name of student,Login", "Elm School,Eva Birk,p@x.org,Ada Birk,a@x.org"],
  ["Legal Surname,Preferred Surname,Forename,Middle name,Gender,Primary Email", "Birk,Birk,Ada,Mae,F,a@x.org"],
  ["Student,ID,SIS Login ID,Section", "Ada Birk,17,a@x.org,Maths"],
  ["sourcedId,role,username,givenName,familyName,email,password", "7,student,ab@x.org,Ada,Birk,a@x.org,tiger"],
  [
    "First Name [Required],Last Name [Required],Email Address [Required],Password [Required],Recovery Email",
    "Ada,Birk,a@x.org,****,p@x.org"
  ],
  ["First Name [Required],Email Address [Required]", "Ada Birk,a@x.org"],
  ["Group Email [Required],Member Email,Member Name,Member Role", "5b@x.org,a@x.org,Ada Birk,MEMBER"],
  [
    "First Name,Last Name,Labels,E-mail 1 - Label,E-mail 1 - Value,E-mail 2 - Value",
    "Ada,Birk,* all,Home,a@x.org,b@x.org"
  ],
  ["Username,First name,Last name,Display name,Alternate email address", "a@x.org,Ada,Birk,Ada Birk,p@x.org"],
  [
    "version:v1.0\nName [displayName] Required,User name [userPrincipalName] Required,Initial password [passwordProfile] Required",
    "Ada Birk,a@x.org,Tiger"
  ],
  ['#TYPE User\n"DisplayName","UserPrincipalName","Mail"', '"Ada Birk","17@x.org","a@x.org"'],
  [
    "Vorname,Nachname,E-Mail-Adresse,E-Mail: Angezeigter Name,E-Mail 2: Adresse",
    "Ada,Birk,a@x.org,Ada (a@x.org),b@x.org"
  ],
  ["Name (Eltern);E-Mail (Eltern);Name des Schülers;E-Mail (schulisch)", "Eva Birk;p@x.org;Ada Birk;a@x.org"],
  ["name\tlongName\tforeName\tbirthDate\taddress.email", "BirkAda\tBirk\tAda\t04.03.2015\ta@x.org"],
  ["Nr.;Schüler*in;Kennwort;Konto", "1;Ada Birk;Tiger;a@x.org"],
  ["| Name | Email |\n|---|---|", "| Ada Birk | a@x.org |"],
  ["Name      Email\n----      -----", "Ada Birk  a@x.org"],
  ["Forename Surname Password Email", "Ada Birk Tiger a@x.org"],
  ["Email,Born", "Ada Birk <a@x.org>,2015"],
  [
    "Nombre;Primer apellido;Segundo apellido;Correo del tutor;Correo electronico",
    "Ana;Ruiz;Gil;p@x.org;a@x.org",
    "Ana Ruiz Gil"
  ],
  ["Alumno/a,Fecha de nacimiento,Cuenta Google/Microsoft", '"Ruiz Gil, Ana",04/03/2015,a@x.org', "Ruiz Gil, Ana"],
  ["Nombre,Apellido(s),Dirección de correo", "Ana María,Ruiz Gil,a@x.org", "Ana María Ruiz Gil"],
  ["出席番号,氏名（カナ）,生徒氏名,保護者メール,ﾒｰﾙｱﾄﾞﾚｽ", "1,ヤマダ ハナ,山田 花,p@x.org,ａ＠ｘ．ｏｒｇ", "山田 花"],
  ["名字,名前,パスワード,メールアドレス（必須）", "山田,花,さくら,a@x.org", "山田 花"],
  ["学号，学生姓名，性别，家长邮箱，电子邮箱", "17，林小雨，女，p@x.org，a@x.org", "林小雨"],
  ["اسم الطالب,اسم ولي الأمر,تاريخ الميلاد,البريد الالكتروني للطالب", "هدى سالم,سالم,٢٠١٥/٣/٤,a@x.org", "هدى سالم"],
  ["Naam,Wachtwoord,E-mailadres", "Ada Birk,Tijger,a@x.org", ""],
  ["Who,Password,Account", "Ada Birk,Tiger,a@x.org", ""],
  ["Display Name,Primary Email", "a@x.org,a@x.org", ""]
].map(([header, row, name = "Ada Birk"]) => [header, row, name]))(
  "takes only the name and the address from %j",
  (header, row, name) => {
    expect(read(`${header}\n${row}\n`)).toMatchObject({ people: [{ email: "a@x.org", name, groups: "" }], unread: [] })
  }
)

test.each([
  "Ada Birk,04/03/2015,a@x.org",
  "Ada Birk\tSunshine\ta@x.org",
  "17;abirk;Ada;Birk;F;Tiger;a@x.org;+44 20 7946 0000",
  "a@x.org,Ada Birk,Tiger42,2015-03-04",
  "1. Ada Birk 04/03/2015 Tiger a@x.org",
  "sunshine,Ada Birk,a@x.org,P@ssw0rd",
  "- Ada Birk: a@x.org",
  "To: 'Ada Birk' <a@x.org>;",
  "Ada Birk <a@x.org<mailto:a@x.org>>",
  "Ada Birk [mailto:a@x.org]",
  "Ada Birk (a@x.org) <a@x.org>",
  "a@x.org (Ada Birk)",
  '收件人："Ada Birk"<a@x.org>；'
])("finds the name without a header in %j", (line) => expect(shown(line)).toEqual(["a@x.org|Ada Birk|"]))

test.each([
  ["Cyd Moor <cyd.example.org>;", "cyd.example.org|Cyd Moor|"],
  ["Cyd Moor <cyd@x,org>,", "cyd@x,org|Cyd Moor|"],
  ["Cyd Moor <cyd@x.org;", "cyd@x.org|Cyd Moor|"],
  ["Cyd Moor cyd@x.org>,", "cyd@x.org|Cyd Moor|"],
  ["Cyd Moor <>", "|Cyd Moor|"],
  ["Cyd Moor;", "|Cyd Moor|"],
  ["Cyd Moor,", "|Cyd Moor|"],
  ["cyd.example.org,", "cyd.example.org||"],
  ['"cyd@x.org" <cyd@x.org>,', "cyd@x.org||"]
])("gives %j a row before the next recipient", (first, expected) => {
  expect(shown(`${first} Bob Lund <bob@x.org>`)).toEqual([expected, "bob@x.org|Bob Lund|"])
})

test("names the lines whose cells are in the wrong columns", () => {
  const { people, unread } = read(`Email,Name,Born
a@x.org,Ada,2015
b@x.org,Lund, Bob,2015
c@x.org,#REF!,
d@x.org,4.3.2015
Email,Password,Name
e@x.org,Tiger,Eve`)
  expect([people.length, unread.map(({ line }) => line)]).toEqual([1, [3, 4, 5, 6, 7]])
})

test("asks which addresses are meant, and never takes a parent's by itself", () => {
  for (const text of ["Name,Home,Work\nAda,a@x.org,p@x.org", "Name,Parent email\nAda,p@x.org", "Ada,a@x.org,p@x.org"]) {
    expect(lacksAddresses(read(text))).toBe(true)
  }
  expect(shown("Name,Parent,Email\nAda,p@x.org,")).toEqual(["|Ada|"])
  expect(shown("Ada,a@x.org,p@x.org", ["name", "ignored", "email"])).toEqual(["p@x.org|Ada|"])
})

test("describes its columns, and takes other meanings for them", () => {
  const text = "Naam,Email,Class\nAda,a@x.org,5b"
  expect(read(text).columns).toEqual([
    { heading: "Naam", example: "Ada", meaning: "ignored" },
    { heading: "Email", example: "a@x.org", meaning: "email" },
    { heading: "Class", example: "5b", meaning: "groups" }
  ])
  expect(shown(text, ["name", "email", "ignored"])).toEqual(["a@x.org|Ada|"])
  expect(shown("Birk,Ada,a@x.org", ["family", "given", "email"])).toEqual(["a@x.org|Ada Birk|"])
  expect(read("a@x.org\nBob <b@x.org>").columns).toEqual([])
})
