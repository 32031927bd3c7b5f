/** What the headings of a list of people mean, in the languages of the web app and in French. */
import { columnName } from "../../tables/Table.ts"

export const meanings = ["email", "name", "given", "family", "groups", "ignored"] as const
export type Meaning = (typeof meanings)[number]

/** Longer cells are sentences. */
const lengthMax = 100

/** Without accents, and without the marks that Arabic may omit. */
const keyOf = (text: string): string => columnName(text.slice(0, lengthMax).normalize("NFKD").replaceAll(/\p{M}/gu, ""))

const keysIn = (text: string): ReadonlyArray<string> => text.split(/\s+/).map(keyOf)

const known: ReadonlyArray<readonly [Meaning, ReadonlyArray<string>]> = [
  [
    "email",
    keysIn(`email emails emailaddress mail mailaddress emailvalue smtpaddress emailadresse mailadresse correo
      correoelectrónico direccióndecorreo direccióndecorreoelectrónico courriel adresseemail adressemail メール Eメール
      メールアドレス Eメールアドレス 電子メール 電子メールアドレス 邮箱 电子邮件 电子邮箱 邮箱地址 邮件地址 电子邮件地址
      البريد البريدالإلكتروني عنوانالبريدالإلكتروني بريد بريدإلكتروني الإيميل`)
  ],
  [
    "name",
    keysIn(`name names fullname displayname lastfirst lastnamefirstname anzeigename vollständigername vorundnachname
      namevorname nachnamevorname nombre nombres nombrecompleto nombreyapellidos apellidosynombre apellidosynombres
      nombresyapellidos apellidosnombre nombreparamostrar nombremostrado nom nomcomplet nomprénom nometprénom
      名前 お名前 氏名 表示名 生徒名 児童名 学生名 姓名 名字 显示名称 显示名 اسم الاسم الاسمالكامل الاسمالثلاثي الاسمالرباعي اسمالعرض`)
  ],
  ["given", keysIn("first firstname givenname givennames forename vorname vornamen rufname prénom 名 الاسمالأول")],
  [
    "family",
    keysIn(`last lastname surname familyname nachname familienname langname longname apellido apellidos primerapellido
      segundoapellido apellido2 apellidopaterno apellidomaterno nomdefamille 姓 姓氏 苗字 اسمالعائلة الاسمالأخير`)
  ],
  [
    "groups",
    keysIn(`group groups groupname class classes classname gruppe gruppen klasse klassen grupo grupos clase groupe
      groupes classe グループ クラス 群组 小组 班级 المجموعة المجموعات الصف`)
  ]
]

const anyOf = (text: string): ReadonlyArray<string> => keysIn(text).toSorted((a, b) => b.length - a.length)

/** Words for the person of the row. */
const persons = anyOf(`student students pupil pupils child childs learner member employee participant schüler schülerin
  desschülers deskindes teilnehmer alumno alumna alumnoa delalumno delalumnoa estudiante delestudiante élève delélève
  生徒 児童 学生 学员 成员 الطالب الطالبة للطالب`)

/** Words that change no heading's meaning. */
const remarks = anyOf(`required optional legal preferred primary your of erforderlich pflichtfeld primäre obligatorio
  principal obligatoire 必須 漢字 の 必填 مطلوب 1`)

/** An address under such a heading is somebody else's, or not the one in use. */
const ofOthers = keysIn(`parent guardian carer mother father teacher tutor manager emergency recovery alternat secondary
  groupemail eltern erzieh sorgeberecht mutter vater lehr ausbilder padre madre familia apoderado acudiente profesor
  responsable 保護者 担任 連絡用 家长 监护人 父 母 老师 备用 وليالأمر وليأمر الوالد المعلم البديل`)

const aboutMail = keysIn("mail correo courriel メール 邮箱 邮件 بريد")

const lookUp = (key: string): Meaning | undefined => known.find(([, keys]) => keys.includes(key))?.[0]

const without = (key: string, words: ReadonlyArray<string>): string =>
  words.reduce((rest, word) => rest.replace(word, ""), key)

const mentions = (heading: string, words: ReadonlyArray<string>): boolean => {
  const key = keyOf(heading)
  return words.some((word) => key.includes(word))
}

export const isOfOthers = (heading: string): boolean => mentions(heading, ofOthers)

export const isAboutMail = (heading: string): boolean => mentions(heading, aboutMail)

/** A heading such as "Student", which may have names or numbers below it. */
export const isPerson = (heading: string): boolean => persons.includes(keyOf(heading))

const unused = keysIn(
  `id nr dob dateofbirth birthday username login password passwort kennwort geburtsdatum benutzername
  contraseña usuario motdepasse パスワード 生年月日 密码 学号 出生日期 كلمةالمرور تاريخالميلاد`
)

/** The whole heading must be known: "Student name" is a name, but "School name" and "Parent name" are not. */
export const meaningOf = (heading: string): Meaning => {
  if (heading.length > lengthMax) return "ignored"
  // Google and Microsoft put notes into square brackets.
  const key = keyOf(isOfOthers(heading) ? heading : heading.replace(/(?<=.)\[[^[\]]{0,50}\]/, ""))
  const bare = without(key, remarks)
  if (lookUp(key.replace(/\d{1,2}$/, "")) === "groups") return "groups"
  return lookUp(key) ?? lookUp(bare) ?? lookUp(without(bare, persons)) ?? "ignored"
}

/** Whether a cell shows that its row is a header, even if its own column is left out. */
export const isHeading = (cell: string): boolean =>
  meaningOf(cell) !== "ignored" || isPerson(cell) || unused.includes(keyOf(cell))
