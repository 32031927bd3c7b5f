/** Texts for deciding who can reply. */
export const replies = {
  policy: "Wer antworten darf",
  choices: {
    everybody: "Alle dürfen antworten",
    followers: "Follower dürfen antworten",
    mentioned: "Erwähnte dürfen antworten",
    nobody: "Keine Antworten"
  },
  barred: {
    reply: "Du kannst auf diesen Beitrag zurzeit nicht antworten.",
    quote: "Du kannst diesen Beitrag zurzeit nicht zitieren."
  },
  inGroup: { everybody: "Mitglieder dürfen antworten", followers: "Nur meine Follower antworten" },
  hint:
    "Das gilt für den ganzen Thread. Bestehende Antworten bleiben. Wenn Follower antworten dürfen, dürfen es auch Erwähnte. Du selbst darfst es immer.",
  hide: "Antwort in meinem Thread ausblenden",
  hidden: "Antwort ausgeblendet. Wer möchte, kann sie weiterhin ansehen.",
  show: "Antwort in meinem Thread anzeigen",
  shown: "Die Antwort steht wieder in deinem Thread.",
  lock: "Thread schließen",
  locked: "Thread geschlossen. Nur Moderatoren dürfen antworten.",
  unlock: "Thread wieder öffnen",
  unlocked: "Thread wieder geöffnet.",
  posting: "Nur Moderatoren dürfen Threads beginnen"
}
