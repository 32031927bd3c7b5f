/** Texts about messages: posts that only the people in a conversation can read. */
import { counted } from "../Grammar.ts"

export const conversations = {
  requests: (count: string) => `Requests (${count})`,
  empty: "No messages yet",
  emptyHint: "Write to one person or a small group. Messages never appear in public.",
  write: "New message",
  writeTo: (name: string) => `Message ${name}`,
  unread: "Unread",
  withNobody: "Only you",
  options: "Options",
  markRead: "Mark as read",
  markUnread: "Mark as unread",
  remove: "Remove conversation",
  removeQuestion: "Remove this conversation from your messages? Everyone else in it keeps their copy.",
  removed: "Conversation removed",
  you: "You: ",

  // Choosing recipients
  to: "To",
  find: "Search by name or username",
  takeOut: (name: string) => `Remove ${name}`,
  full: (count: number) => `A conversation can have up to ${count} other people.`,
  nobody: "Choose who gets this message.",

  // A conversation
  start: (names: string) => `This is the start of your conversation with ${names}.`,
  notEncrypted: "Messages are not end-to-end encrypted.",
  earlier: "Show earlier messages",
  sentEarlier:
    "Your earlier message was sent after all. Your changes are still here: send them as well, or remove them.",
  placeholder: "Write a message",
  send: "Send",
  blocked: (name: string) => `You blocked ${name}. Unblock them to send a message.`,
  unreachable: (name: string) => `You can’t send messages to ${name}.`,
  leave: "Leave conversation",
  leaveQuestion:
    "Leave this conversation? The others are told, and you get no more of its messages. You can come back by writing in it.",
  farewell: "I have left this conversation.",
  left: "You left this conversation",
  leftUntold: "You left this conversation, but the others could not be told.",
  rejoin: "You left this conversation. Write a message to join it again.",
  gone: counted("en", { one: "1 unavailable account", other: "# unavailable accounts" }),
  ended: "Someone in this conversation is unavailable, so it takes no new messages.",
  continue: "Continue with the others",

  // People whom the text mentions
  confirm: (names: string) => `Send this to ${names} too?`,
  confirmOnly: (names: string) => `Send this to ${names}?`,
  confirmHint: "Everyone you mention can read this message.",
  leaveOutHint: "If you leave them out, their name is sent without the @.",
  include: (names: string) => `Add ${names} and send`,
  leaveOut: (names: string) => `Send without ${names}`,
  keepWriting: "Keep editing"
}
