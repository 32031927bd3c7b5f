/** Texts of the pages for second factors, passkeys and single sign-on. */
import type { Texts } from "./en.ts"

export const ja: Texts = {
  secondStep: "本人確認",
  code: "コード",
  codeHint: "認証アプリの6桁の数字、またはリカバリーコード。",
  recoveryCode: "リカバリーコード",
  recoveryHint: "パスキーが手元にない場合に使います。各コードは1回だけ使えます。",
  wrongCode: "コードが正しくないか、すでに使われています。",
  tooManyCodes: "間違ったコードが多すぎます。しばらく待つか、パスキーかリカバリーコードを使ってください。",
  lostAll: (server) => `すべて失くした場合は、${server}の運営者がリセットできます。`,
  withPasskey: "パスキーでログイン",
  usePasskey: "パスキーを使う",
  noPasskey: "パスキーが使われませんでした。もう一度お試しください。",
  wrongPasskey: "このパスキーはここでは使えません。",
  passkeysUnsupported: "パスキーには対応ブラウザとJavaScriptが必要です。",
  withProvider: (provider) => `${provider}でログイン`,
  isNew: (provider) => `${provider}で本人確認ができました。ここで使う名前を選んでください。`,
  linkInstead: (provider) => `パスワードでログインし、設定で${provider}を連携してください。`,
  addressRefused: (address, problem) => `アドレス ${address} は使えません。${problem}`,
  linkedToOther: (provider) => `この${provider}のアカウントは、すでに別のアカウントと連携しています。`,
  notYours: (provider) => `この${provider}のアカウントは、あなたのアカウントと連携していません。`,
  stopped: "うまくいきませんでした",
  expired: "このログインは期限切れか、別のブラウザで開始されました。最初からやり直してください。"
}
