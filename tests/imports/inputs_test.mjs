// Small files with the mistakes that are easy to make in reading them.
