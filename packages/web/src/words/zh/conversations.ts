/** Texts about messages: posts that only the people in a conversation can read. */
import type { AreaTexts } from "../en.ts"
import { counted } from "../Grammar.ts"

export const conversations: AreaTexts["conversations"] = {
  requests: (count: string) => `请求 (${count})`,
  empty: "还没有私信",
  emptyHint: "可以发给一个人，也可以发给几个人。私信不会公开。",
  write: "写私信",
  writeTo: (name) => `给 ${name} 发私信`,
  unread: "未读",
  withNobody: "仅自己",
  options: "选项",
  markRead: "标为已读",
  markUnread: "标为未读",
  remove: "移除对话",
  removeQuestion: "要从你的私信中移除这个对话吗？其他人仍会保留。",
  removed: "对话已移除",
  you: "你：",

  // Choosing recipients
  to: "收件人",
  find: "按昵称或用户名搜索",
  takeOut: (name) => `移除 ${name}`,
  full: (count) => `一个对话最多可添加 ${count} 人。`,
  nobody: "请选择这条私信的收件人。",

  // A conversation
  start: (names) => `这是你与 ${names} 对话的开头。`,
  notEncrypted: "私信未经端到端加密。",
  earlier: "查看更早的私信",
  sentEarlier: "修改前的消息其实已经发出。修改后的内容还在这里，你可以再发送一条，或将其移除。",
  placeholder: "输入私信",
  send: "发送",
  blocked: (name) => `你已屏蔽 ${name}。取消屏蔽后才能发私信。`,
  unreachable: (name) => `你无法给 ${name} 发私信。`,
  leave: "退出对话",
  leaveQuestion: "要退出这个对话吗？其他人会得知，你也不会再收到其中的私信。在对话中发言即可重新加入。",
  farewell: "我已退出这个对话。",
  left: "你已退出这个对话",
  leftUntold: "你已退出这个对话，但未能告知其他人。",
  rejoin: "你已退出这个对话。发送私信即可重新加入。",
  gone: counted("zh", { other: "# 个不可用的账号" }),
  ended: "这个对话中有账号不可用，因此无法发送新私信。",
  continue: "与其他人继续",

  // People whom the text mentions
  confirm: (names) => `也发给 ${names} 吗？`,
  confirmOnly: (names) => `发给 ${names} 吗？`,
  confirmHint: "你提及的每个人都能看到这条私信。",
  leaveOutHint: "如果不发给对方，名字前的 @ 会被去掉。",
  include: (names) => `添加 ${names} 并发送`,
  leaveOut: (names) => `发送，但不发给 ${names}`,
  keepWriting: "继续编辑"
}
