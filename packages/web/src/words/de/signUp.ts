/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/words/de"
import { counted } from "../Grammar.ts"

export const signUp = {
  expiresAfter: "Läuft ab nach",
  never: "Nie",
  until: (time: string) => `Bis ${time}`,
  mode: {
    title: "Registrierung",
    hint: "Wer beitreten und wer einladen darf",
    ...signUpModes,
    inviters: "Wer einladen darf",
    roles: {
      member: "Alle Mitglieder",
      moderator: "Ab Moderation",
      admin: "Admins und Inhaber",
      owner: "Nur Inhaber"
    },
    protect: "Spamschutz",
    protectHint:
      "Neue Konten erreichen drei Tage lang weniger Fremde, außer sie wurden eingeladen oder genehmigt. Eine Welle von Registrierungen wartet auf Freigabe.",
    confirm: "E-Mail-Adressen bestätigen",
    confirmHint: "Neue Konten und Adressen gelten erst, wenn der Link in einer E-Mail geöffnet wurde.",
    noMail: "Das wirkt erst, wenn du unter E-Mail einen Mailserver einrichtest."
  },
  invitations: {
    one: "Einladung",
    title: "Einladungen",
    hint: "Lade Leute mit einem Link ein",
    intro: "Alle, die den Link haben, können sich damit registrieren.",
    note: "Notiz",
    maxUses: "Anzahl der Nutzungen (leer für unbegrenzt)",
    create: "Link erstellen",
    copy: "Link kopieren",
    revoke: "Widerrufen",
    uses: (count: string) => `Nutzungen: ${count}`,
    states: {
      expired: "Abgelaufen",
      revoked: "Widerrufen",
      suspended: "Das einladende Konto ist gesperrt",
      used_up: "Aufgebraucht"
    },
    empty: "Noch keine Einladungen",
    closed: "Die Registrierung ist geschlossen, auch für Einladungen.",
    notAllowed: "Mit deiner Rolle kannst du auf diesem Server niemanden einladen."
  },
  list: {
    title: "Aus einer Liste einladen",
    hint: "Eine Klasse oder ein Team auf einmal, alle mit eigenem Link",
    intro:
      "Füge Zeilen aus einer Tabelle ein oder wähle eine CSV-Datei: E-Mail-Adresse, Name und Gruppen. Nur die Adresse ist nötig. Du siehst jede Zeile, bevor etwas gesendet wird.",
    people: "Personen, eine pro Zeile",
    example: "mia@example.org, Mia Birk, Schach-AG",
    check: "Liste prüfen",
    nobody: "In dieser Liste steht niemand.",
    tooLong: "Diese Liste ist zu lang. Teile sie in Teile mit höchstens 1.000 Personen.",
    openQuote: counted("de", { other: "Ein Anführungszeichen in Zeile # ist nicht geschlossen." }),
    chooseAddresses: "Wähle die Spalte mit den E-Mail-Adressen.",
    columns: "Was in den Spalten steht",
    column: counted("de", { other: "Spalte #" }),
    meanings: {
      email: "E-Mail-Adresse",
      name: "Name",
      given: "Vorname",
      family: "Nachname",
      groups: "Gruppen",
      ignored: "Weglassen"
    },
    groupsForAll: "Gruppen für alle auf der Liste",
    findGroup: "Gruppe suchen",
    inviteMembers: "Auch Personen, die schon ein Konto haben, in ihre Gruppen einladen",
    asMember: (name: string) => `Nur in die Gruppen, als ${name}`,
    memberRefused: "Kann nicht in jede Gruppe eingeladen werden: ausgeschlossen, blockiert oder nicht aktiv.",
    toInvite: counted("de", { other: "Einzuladen: #" }),
    wereInvited: counted("de", { other: "Eingeladen: #" }),
    skipped: counted("de", {
      other:
        "Wegen eines Problems ausgelassen: #. Du kannst die Liste korrigieren und erneut prüfen. Niemand wird zweimal eingeladen."
    }),
    withMail: "Alle bekommen eine E-Mail mit einem Link, der einmal gilt.",
    mailsOnTheWay: "Die E-Mails sind unterwegs.",
    withoutMail:
      "Dieser Server sendet keine E-Mails, deshalb bekommst du die Links zum Weitergeben. Jeder gilt einmal.",
    undelivered:
      "E-Mail nicht zugestellt. Gib den Link selbst weiter, oder widerrufe die Einladung und lade die Person neu ein.",
    groupsIgnored:
      "Die Gruppen bleiben, wie sie waren. Um sie zu ändern, widerrufe die Einladung und lade die Person neu ein.",
    foreignGroups: "Du moderierst diese Gruppen nicht. Im Protokoll wird stehen, dass du in sie eingeladen hast:",
    leftToday: counted("de", {
      other: "Das übersteigt das Tageslimit des Servers. Zurzeit noch mögliche Einladungen: #"
    }),
    send: counted("de", { one: "# Person einladen", other: "# Personen einladen" }),
    download: "Links herunterladen (CSV)",
    person: "Person",
    place: "Zeile",
    line: counted("de", { other: "Zeile #" }),
    ready: "Bereit",
    invited: "Eingeladen",
    accepted: "Angenommen",
    acceptedBy: (name: string) => `Angenommen von ${name}`,
    usedBy: (name: string) => `Verwendet von ${name}, mit einer anderen Adresse`,
    inviteAgain: "Erneut einladen",
    earlier: "Persönliche Einladungen",
    unread: "Diese Zeile ist nicht lesbar. Prüfe ihre Spalten und Anführungszeichen",
    problems: {
      invalid_email: "Keine gültige E-Mail-Adresse",
      duplicate: "Eine frühere Zeile hat diese Adresse",
      member: "Hat ein Konto",
      invited: "Schon eingeladen",
      blocked_email: "Diese Adresse ist gesperrt",
      invalid_name: "Der Name ist zu lang oder enthält beschädigte Zeichen",
      unknown_group: "Diese Gruppe gibt es nicht:",
      ambiguous_group: "Mehrere Gruppen heißen so. Schreibe stattdessen den @Benutzernamen:",
      not_moderator: "Du moderierst diese Gruppe nicht:",
      too_many_groups: "Zu viele Gruppen"
    }
  },
  help: {
    onlyUnconfirmed: "Nur unbestätigte",
    waits: "Diese Person hat ihre E-Mail-Adresse nicht bestätigt und kann sich noch nicht anmelden.",
    confirm: "Adresse bestätigen",
    confirmMeaning: (email: string) =>
      `Bestätige ${email} nur, wenn du weißt, dass die Adresse dieser Person gehört. Wer ihre E-Mails liest, kann ein neues Passwort für das Konto wählen.`,
    confirmed: "Die Adresse ist bestätigt",
    otherAddress: "Die Adresse hat sich inzwischen geändert. Prüfe sie noch einmal.",
    sendLink: "Passwort-Link senden",
    sendLinkMeaning:
      "Diese Person bekommt eine E-Mail mit einem Link für ein neues Passwort. Du siehst den Link nicht, und das alte Passwort gilt, bis sie ihn benutzt.",
    linkSent: "Der Link ist unterwegs",
    noAddress: "Dieses Konto hat keine bestätigte E-Mail-Adresse.",
    noMail: "Dieser Server kann keine E-Mails senden. Der Inhaber kann das unter E-Mail einrichten.",
    tooOften: "Es wurden gerade mehrere Links gesendet. Versuche es in einer Stunde wieder."
  },
  applications: {
    title: "Beitrittsanfragen",
    hint: "Neue Konten, die auf Freigabe warten",
    empty: "Niemand wartet",
    unconfirmed: "E-Mail nicht bestätigt",
    approve: "Freigeben",
    reject: "Ablehnen",
    question: (username: string) => `${username} ablehnen? Das Konto wird gelöscht.`
  },
  blocks: {
    title: "Registrierungssperren",
    hint: "E-Mail-Domains, Adressen und Netzwerke",
    kinds: {
      domains: "E-Mail-Domains",
      addresses: "Adressen",
      networks: "Netzwerke"
    },
    hints: {
      domains: "Gilt auch für Subdomains. Bestehende Konten bleiben.",
      addresses: "Gilt auch für Varianten mit Punkten oder +Zusatz. Gespeichert wird nur ein Hash.",
      networks: "„Kein Zugriff“ sperrt auch Mitglieder aus, die dieses Netzwerk nutzen."
    },
    domain: "Domain",
    network: "IP-Adresse oder Bereich",
    severity: "Wirkung",
    severities: {
      sign_up_requires_approval: "Freigabe verlangen",
      sign_up_block: "Keine Registrierung",
      no_access: "Kein Zugriff"
    },
    add: "Sperren",
    remove: "Entsperren",
    test: "Ist sie gesperrt?",
    isBlocked: "Diese Adresse ist gesperrt",
    isNotBlocked: "Diese Adresse steht nicht in der Liste",
    match: "Die geprüfte Adresse",
    refused: (count: number) => `In den letzten 7 Tagen abgewiesen: ${count}`,
    empty: "Nichts ist gesperrt"
  },
  email: {
    title: "E-Mail-Adresse",
    next: "Neue Adresse",
    password: "Passwort zur Bestätigung",
    change: "Adresse ändern",
    waiting: (email: string) => `Öffne den Link, den wir an ${email} geschickt haben, um die Änderung abzuschließen.`,
    cancel: "Alte Adresse behalten",
    invalid: "Gib eine gültige E-Mail-Adresse ein.",
    taken: "Ein anderes Konto verwendet diese Adresse.",
    blocked: "Diese Adresse kann hier nicht verwendet werden."
  }
}
