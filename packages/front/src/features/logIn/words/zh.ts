/** Texts of the pages for second factors, passkeys and single sign-on. */
import type { Texts } from "./en.ts"

export const zh: Texts = {
  secondStep: "确认是你本人",
  code: "验证码",
  codeHint: "身份验证器应用中的六位数字，或一个恢复码。",
  recoveryCode: "恢复码",
  recoveryHint: "通行密钥不在身边时使用。每个恢复码只能用一次。",
  wrongCode: "验证码不正确，或已被使用。",
  tooManyCodes: "错误的验证码过多。请稍后再试，或使用通行密钥或恢复码。",
  lostAll: (server) => `全都丢失了？${server} 的管理者可以为你重置。`,
  withPasskey: "使用通行密钥登录",
  usePasskey: "使用通行密钥",
  noPasskey: "未使用通行密钥。请重试。",
  wrongPasskey: "该通行密钥在这里无效。",
  passkeysUnsupported: "通行密钥需要支持它的浏览器，并启用 JavaScript。",
  withProvider: (provider) => `使用 ${provider} 登录`,
  isNew: (provider) => `${provider} 已确认你的身份。请选择你在这里的名字。`,
  linkInstead: (provider) => `请用密码登录，然后在设置中关联 ${provider}。`,
  addressRefused: (address, problem) => `无法使用你的地址 ${address}。${problem}`,
  linkedToOther: (provider) => `该 ${provider} 账号已关联到这里的另一个账号。`,
  notYours: (provider) => `该 ${provider} 账号不是你在这里关联的账号。`,
  stopped: "未能完成",
  expired: "此次登录已过期，或是在另一个浏览器中开始的。请重新开始。"
}
