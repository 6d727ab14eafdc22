name: The grader is wrong
description: Correct code fails, wrong code passes, or the feedback misleads.
body:
  - type: markdown
    attributes:
      value: Everybody can read this report. If your work counts for a mark, ask your teacher before you post your code.
  - type: input
    id: version
    attributes:
      label: Version of the kit
      description: >-
        In a clone or a handout, type `npm pkg get version`. In a course folder, type `npm ls murmuration-kit`.
    validations:
      required: true
  - type: input
    id: seed
    attributes:
      label: Seed
      description: >-
        The word after `seed` in the first line of the verdict. For a question in `answers.ts`, add the text of
        `seed.txt` from the lab's folder.
      placeholder: 3f2a01
    validations:
      required: true
  - type: input
    id: token
    attributes:
      label: Replay token
      description: >-
        Add `json` to your command, and copy the `token` of the check. A check that passes has none, so leave this
        empty then.
      placeholder: 07.2-3f2a01-3a0-abab12-k7
  - type: textarea
    id: output
    attributes:
      label: Your command and its output
      description: Add your operating system, and what `node --version` prints.
      render: text
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect, and why?
      description: If a sentence of the lab's page supports you, quote it.
    validations:
      required: true
  - type: textarea
    id: code
    attributes:
      label: Your code
      description: The token names the input, and holds none of your code. Often one function is enough.
      render: typescript
