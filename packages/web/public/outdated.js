// Tells a browser that it cannot run the app. Only such browsers load this file (src/boot.ts), so it is plain ES2015.
{
  const sentences = {
    en: "This browser is too old for this site. Update it to log in and post: you need at least %.",
    de: "Dieser Browser ist zu alt für diese Seite. Zum Anmelden und Schreiben brauchst du mindestens %.",
    es: "Este navegador es demasiado antiguo para este sitio. Para iniciar sesión y publicar necesitas al menos %.",
    ar: "هذا المتصفح قديم جدًا لهذا الموقع. يلزم لتسجيل الدخول والنشر على الأقل %.",
    ja: "このブラウザは古いため対応していません。ログインや投稿には % 以降が必要です。",
    zh: "此浏览器版本过旧。登录和发帖需要 % 或更高版本。"
  }
  const codes = navigator.languages.map((tag) => tag.split("-")[0])
  const note = document.createElement("p")
  note.lang = codes.find((code) => code in sentences) || "en"
  note.dir = "auto"
  note.textContent = sentences[note.lang].replace("%", "Safari (iOS) 16.4 / Chrome 111 / Firefox 125")
  note.setAttribute("role", "alert")
  // The browser may not understand the style sheet either.
  note.style.cssText = "margin: 0; padding: 16px; text-align: center; background: #22202c; color: #faf8f4"
  const show = () => document.body.insertBefore(note, document.body.firstChild)
  if (document.body) show()
  else document.addEventListener("DOMContentLoaded", show)
}
