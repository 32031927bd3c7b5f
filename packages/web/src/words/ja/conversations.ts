/** Texts about messages: posts that only the people in a conversation can read. */
import type { AreaTexts } from "../en.ts"
import { counted } from "../Grammar.ts"

export const conversations: AreaTexts["conversations"] = {
  requests: (count: string) => `リクエスト (${count})`,
  empty: "メッセージはまだありません",
  emptyHint: "1人または少人数のグループに送れます。メッセージが公開されることはありません。",
  write: "新しいメッセージ",
  writeTo: (name) => `${name}さんにメッセージ`,
  unread: "未読",
  withNobody: "自分のみ",
  options: "オプション",
  markRead: "既読にする",
  markUnread: "未読にする",
  remove: "会話を削除",
  removeQuestion: "この会話を自分のメッセージから削除しますか？相手の画面には残ります。",
  removed: "会話を削除しました",
  you: "自分: ",

  // Choosing recipients
  to: "宛先",
  find: "名前またはユーザー名で検索",
  takeOut: (name) => `${name}さんを外す`,
  full: (count) => `会話に追加できるのは${count}人までです。`,
  nobody: "メッセージの宛先を選んでください。",

  // A conversation
  start: (names) => `${names}さんとの会話はここから始まります。`,
  notEncrypted: "メッセージはエンドツーエンドで暗号化されていません。",
  earlier: "以前のメッセージを表示",
  sentEarlier:
    "変更前のメッセージはすでに送信されていました。変更後の内容はここに残っています。追加で送信するか、削除してください。",
  placeholder: "メッセージを入力",
  send: "送信",
  blocked: (name) => `${name}さんをブロックしています。送信するにはブロックを解除してください。`,
  unreachable: (name) => `${name}さんにはメッセージを送れません。`,
  leave: "会話から退出",
  leaveQuestion:
    "この会話から退出しますか？他の参加者に知らされ、この会話のメッセージは届かなくなります。書き込むと再び参加できます。",
  farewell: "この会話から退出しました。",
  left: "この会話から退出しました",
  leftUntold: "この会話から退出しましたが、他の参加者に知らせることができませんでした。",
  rejoin: "この会話から退出しました。メッセージを書くと再び参加できます。",
  gone: counted("ja", { other: "利用できないアカウント#件" }),
  ended: "この会話に利用できないアカウントがあるため、新しいメッセージは送れません。",
  continue: "残りの人と続ける",

  // People whom the text mentions
  confirm: (names) => `${names}さんにも送信しますか？`,
  confirmOnly: (names) => `${names}さんに送信しますか？`,
  confirmHint: "メンションした人は全員このメッセージを読めます。",
  leaveOutHint: "宛先に含めない場合、名前は@なしで送信されます。",
  include: (names) => `${names}さんを追加して送信`,
  leaveOut: (names) => `${names}さんを含めずに送信`,
  keepWriting: "編集を続ける"
}
