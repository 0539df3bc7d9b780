amend: footfall-data
reason:
  ja: 必要なのは前日の合計だけです。
  en: We only need yesterday's total.
set:
  keeps[端末の計測記録]: 1 day
