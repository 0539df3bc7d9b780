notice: response
about: stadium
in_reply_to: stadium-complaint
text: The trust is right. Templates now go when the stadium has emptied.
---
amend: stadium-data
reason: The supporters' trust complained.
set:
  keeps[face templates]: 4 hours
