# Saying no is not the same as saying nothing. Wi-Fi tracking and licence plates are not here: the city uses both.
declares_none: [FaceRecognition, EmotionRecognition, predictive_policing, gunshot_detection]
since: 2026-01-01
until: 2027-12-31
