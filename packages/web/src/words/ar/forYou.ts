/** Texts about the ranked timeline. */
import { isolated } from "../Grammar.ts"

export const forYou = {
  hint: "اضبط توصياتك",
  adjust: "ضبط هذا الخط الزمني",
  end: "فيما يلي أفضل المنشورات السابقة التي رأيتها أو فاتتك.",
  lookAgain: "البحث عن المزيد",
  isOff: "أوقف هذا الخادم ميزة «لك»",
  reasons: {
    follow: (name: string) => `أنت تتابع ${isolated(name)}`,
    hashtag: (tag: string) => `أنت تتابع ${isolated(`#${tag}`)}`,
    like: (name: string) => `أعجب هذا ${isolated(name)}`,
    repost: (name: string) => `أعاد ${isolated(name)} نشر هذا`,
    reply: (name: string) => `ردّ ${isolated(name)} على هذا`,
    similar_likes: "أعجب أشخاصًا يعجبهم ما يعجبك",
    community: "رائج في مجتمعك",
    popular: "شائع على هذا الخادم",
    small_account: "جديد من حساب صغير",
    recent: "حديث على هذا الخادم",
    related_posts: "كثيرًا ما ينال الإعجاب مع منشورات أعجبتك",
    common_list: "الخادم مشغول: يحصل الجميع على هذه القائمة"
  },
  score: (score: string) => `الدرجة ${isolated(score)}`,
  showLess: "عرض أقل من هذا",
  showingLess: "سترى أقل من هذا الكاتب وهذه الوسوم",
  showLessHint: "اختر هذا من قائمة المنشور لترى أقل من كاتبه ووسومه.",
  forget: (count: number) => `التراجع لكل المنشورات (${count})`,
  strangers: "منشورات أشخاص لا تتابعهم",
  shares: {
    none: "لا شيء",
    few: "الربع",
    half: "النصف",
    most: "ثلاثة أرباع"
  },
  languages: "اللغات",
  languagesHint: "إن لم تختر شيئًا فسترى كل اللغات. منشورات من تتابعهم والمنشورات التي لا تحدد لغتها تظهر دائمًا.",
  addLanguage: "إضافة لغة",
  removeLanguage: (name: string) => `إزالة ${isolated(name)}`,
  tuning: {
    learning: "التعلّم",
    weights: "الأوزان",
    weightsHint: "مقدار تأثير كل مصدر في الترتيب.",
    learn: "التعلّم من هذا الخادم",
    learnHint: "تتكيّف المدد والأوزان مع ما يعجب الأعضاء، وإلا بقيت ثابتة.",
    hint: "جودة الترتيب وما تعلّمه الخادم",
    hitRate: "نسبة الإصابة",
    popularity: "المنشورات الشائعة وحدها",
    about: "كم مرة كان المنشور بين أول 20 منشورًا للشخص قبيل إعجابه به أو إعادة نشره أو الرد عليه.",
    trials: "التفاعلات المختبرة",
    none: "لا توجد قياسات بعد. يتعلم الخادم كل ساعة عندما تتفاعل الحسابات غير الجديدة مع المنشورات.",
    source: "المصدر",
    weight: "الوزن",
    origin: "حدّده",
    origins: { default: "الافتراضي", learned: "التعلّم", setting: "المشغّل" },
    sources: {
      followed_account: "من حسابات متابَعة",
      followed_hashtag: "بوسوم متابَعة",
      followees_engaged: "أعجب حسابات متابَعة"
    }
  },
  ownerSwitch: "إتاحة «لك»",
  ownerHint:
    "خط زمني مرتب حسب الاهتمام بجانب الخط الزمني المعتاد. يستخدم الإعجابات وإعادات النشر والردود في الأيام الأخيرة."
}
