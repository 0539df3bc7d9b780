# What the city does NOT use: one statement for each term. Saying no is not the same as silence.
# Answer each ? (an example follows it), then: cityproof validate FILE

# These are four of the watched terms; list: cityproof codes capability
declares_none: ?  # e.g. [FaceRecognition, licence_plate_recognition, predictive_policing, wifi_tracking]
since: ?  # e.g. 2026-01-01
until: ?  # e.g. 2026-12-31
